/** The field that adds by name (ARIA's combobox pattern). */
import { useSignal, type Signal } from '@preact/signals';
import { ArrowRight, MousePointer2, Plus, StickyNote, type LucideIcon } from 'lucide-preact';
import type { Ref } from 'preact';
import { useLayoutEffect } from 'preact/hooks';
import { FRAME_ICONS } from './art.tsx';
import { add, sourceIn } from './commands.ts';
import { kindTitle } from '../drawing/names.ts';
import { shortcutKey } from '../kit/accessibility/modifier.ts';
import { commandOf } from './keys.ts';
import { appearanceOf } from './looks.ts';
import type { Model, NewBoxPrompt } from './model.ts';
import { listSuggestions, type Addition } from './suggestions.ts';
import { useId } from './ids.ts';

interface QuickAddProps {
  readonly model: Model;
  readonly words: Signal<string>;
  readonly field: Ref<HTMLInputElement>;
  /** The prompt is given for the field that opens on the canvas. */
  readonly prompt?: NewBoxPrompt;
}

export function QuickAdd({ model, words, field, prompt }: QuickAddProps) {
  const id = useId();
  const active = useSignal(0);
  const showsAll = useSignal(prompt !== undefined);
  const source = (): string | undefined => (prompt ? prompt.from : sourceIn(model));
  const isOpen = words.value.trim() !== '' || showsAll.value;
  const options = isOpen ? listSuggestions(words.value, model.drawing.value, source()) : [];
  const from = model.scene.figure(source())?.text;
  useLayoutEffect(
    () => document.getElementById(`${id}-${active.value}`)?.scrollIntoView({ block: 'nearest' }),
    [active.value],
  );

  const close = (): void => {
    [words.value, active.value, showsAll.value] = ['', 0, false];
    if (prompt) model.prompt.value = null;
  };
  const choose = (index: number): void => {
    const typed = words.value;
    // The first suggestion may change with the edits that are still on their way.
    add(model, index === 0 ? () => listSuggestions(typed, model.drawing.value, source())[0]! : options[index]!, prompt);
    close();
    model.view.focus();
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const { key } = event;
    const step = key === 'ArrowDown' ? 1 : key === 'ArrowUp' ? -1 : 0;
    const isUndo = (event.ctrlKey || event.metaKey) && shortcutKey(event).toLowerCase() === 'z' && words.value === '';
    if (event.isComposing) return;
    if (step !== 0 && isOpen) active.value = (active.value + step + options.length) % options.length;
    else if (step !== 0) showsAll.value = true;
    else if (key === 'Enter' && (isOpen || words.value.trim() !== '')) choose(active.value);
    else if (key === 'Escape') model.view.focus();
    else if (isUndo) commandOf(model, 'z', event.shiftKey)!();
    else return;
    event.preventDefault();
    event.stopPropagation();
  };

  return (
    <div class="quick-add">
      <Plus size={15} />
      <input
        ref={field}
        type="text"
        role="combobox"
        aria-label="Add by name"
        aria-autocomplete="list"
        aria-expanded={isOpen}
        aria-controls={isOpen ? id : undefined}
        aria-activedescendant={isOpen ? `${id}-${active.value}` : undefined}
        placeholder={from === undefined ? 'Type to add: Redis, Kafka…' : `${from} →`}
        spellcheck={false}
        autocomplete="off"
        maxLength={1000}
        value={words.value}
        onInput={({ currentTarget }) => ([words.value, active.value] = [currentTarget.value, 0])}
        onClick={() => (showsAll.value = true)}
        onKeyDown={onKeyDown}
        onBlur={close}
      />
      {isOpen && (
        <div
          id={id}
          class="board-popup"
          role="listbox"
          aria-label="Suggestions"
          tabIndex={-1}
          onMouseDown={(event) => event.preventDefault()}
        >
          {options.map((option, index) => {
            const { icon: Icon, family, effect } = viewOf(model, option, from);
            return (
              <div
                key={index}
                id={`${id}-${index}`}
                role="option"
                aria-selected={index === active.value}
                onClick={() => choose(index)}
              >
                <Icon size={16} class={`tinted art-${family}`} />
                <span>{option.label}</span> <span class="effect">{effect}</span>
              </div>
            );
          })}
        </div>
      )}
    </div>
  );
}

function viewOf(model: Model, option: Addition, from?: string): { icon: LucideIcon; family?: string; effect: string } {
  switch (option.type) {
    case 'box': {
      if (option.kind === undefined) return { icon: Plus, effect: 'New box' };
      const title = kindTitle(model.drawing.value, option.kind);
      return { ...appearanceOf(option.kind), effect: title === option.label ? '' : title };
    }
    case 'arrow':
      return { icon: ArrowRight, effect: `Connect from ${from}` };
    case 'chain':
      return { icon: ArrowRight, effect: 'Connect' };
    case 'select':
      return { icon: MousePointer2, effect: 'Select' };
    case 'frame':
      return { icon: FRAME_ICONS[option.role], effect: 'Frame' };
    case 'note':
      return { icon: StickyNote, effect: 'Note' };
  }
}
