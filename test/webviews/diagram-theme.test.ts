import assert from 'node:assert/strict';
import { watchTheme } from '../../webviews/diagram/theme.ts';
import { standIn } from './globals.ts';

describe('the theme of diagrams', () => {
  standIn({
    document: { body: { classList: { contains: () => false } } },
    getComputedStyle: () => ({ fontFamily: 'serif', getPropertyValue: () => ' ' }),
    OffscreenCanvas: class {
      getContext = () => ({});
    },
    MutationObserver: class {
      observe() {}
    },
  });

  it('gives every part a color, even if the editor has none', () => {
    const { colors, fontFamily } = watchTheme().value;
    const parts = Map.groupBy(Object.keys(colors), (name) => colors[name]);
    assert.equal(fontFamily, 'serif');
    assert.deepEqual(
      [...parts].map(([color, names]) => `${color} ${names.join(' ').replaceAll('Color', '')}`),
      [
        '#ffffff background tertiary edgeLabelBackground sequenceNumber labelBackground relationLabelBackground altSectionBkg errorBkg',
        '#f3f3f3 primary',
        '#1f1f1f primaryText primaryBorder secondaryText secondaryBorder tertiaryText tertiaryBorder line arrowhead text title ' +
          'noteText noteBorder activationBorder stateLabel grid taskTextClickable errorText',
        '#ececec secondary noteBkg activationBkg',
      ],
    );
  });
});
