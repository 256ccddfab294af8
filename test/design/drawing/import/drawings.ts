/** Makes the files of Excalidraw and draw.io from short descriptions. */
import { crc32, deflateRawSync, deflateSync } from 'node:zlib';

/**
 * One element for each line: its type, its place, its text, and more properties.
 *
 *     rectangle 0,0 100x60 "API" id=api groups=icon
 *     arrow 100,30 200,30 "reads" from=api to=db strokeStyle=dashed
 */
export function excalidraw(description: string, type = 'excalidraw'): string {
  const elements = description
    .trim()
    .split('\n')
    .flatMap((line, index) => elementsOf(line.trim(), index));
  return JSON.stringify({ type, version: 2, elements }, null, 2);
}

function elementsOf(line: string, index: number): readonly object[] {
  const [written = '""'] = /".*"/.exec(line) ?? [];
  const text = JSON.parse(written) as string;
  const rest = line.replace(written, '');
  const type = rest.split(' ')[0]!;
  const [[x, y], ...others] = [...rest.matchAll(/ (-?\d+),(-?\d+)/g)].map((point) => point.slice(1).map(Number));
  const [width, height] = (/ (\d+)x(\d+)/.exec(rest) ?? []).slice(1).map(Number);
  const {
    id = `element${index}`,
    from,
    to,
    groups,
    ...more
  } = Object.fromEntries(
    [...rest.matchAll(/(\w+)=(\S+)/g)].map(([, name, value]) => [
      name,
      /^(?:true|null|[\d.]+)$/.test(value) ? JSON.parse(value) : value,
    ]),
  );
  const element = {
    ...{ id, type, x, y, width, height, groupIds: groups?.split(',') ?? [], ...more },
    ...(others.length > 0 && {
      points: [[0, 0], ...others.map(([toX, toY]) => [toX - x, toY - y])],
      startBinding: from ? { elementId: from } : null,
      endBinding: to ? { elementId: to } : null,
    }),
  };
  if (type === 'frame') return [{ ...element, name: text }];
  if (type === 'text') return [{ ...element, text, originalText: text }];
  const label = { id: `${id}-text`, type: 'text', containerId: id, text: text.replace(' ', '\n'), originalText: text };
  return text === '' ? [element] : [element, { ...label, isDeleted: element.isDeleted, fontSize: element.fontSize }];
}

export const SHOP = `
  ellipse 0,0 120x60 "Users" id=users
  rectangle 300,0 120x60 "Café API" id=api
  rectangle 600,0 120x60 "PostgreSQL" id=db
  arrow 120,30 300,30 from=users to=api
  arrow 420,30 590,30 from=api`;

export function model(cells: string): string {
  return `<mxGraphModel><root><mxCell id="0"/><mxCell id="1" parent="0"/>${cells}</root></mxGraphModel>`;
}

export function drawio(...pages: readonly string[]): string {
  return `<mxfile>${pages.map((page, index) => `<diagram name="Page-${index + 1}">${page}</diagram>`).join('')}</mxfile>`;
}

export const compressed = (page: string): string => deflateRawSync(encodeURIComponent(page)).toString('base64');

/** Encodes a scene the way Excalidraw embeds it, with one character for each byte. */
export function envelope(scene: string): Buffer {
  const encoded = deflateSync(scene).toString('latin1');
  return Buffer.from(JSON.stringify({ version: '1', encoding: 'bstring', compressed: true, encoded }), 'latin1');
}

export function png(type: string, ...data: readonly (string | Buffer)[]): Buffer {
  const chunk = (name: string, content: Buffer): Buffer => {
    const body = Buffer.concat([Buffer.from(name), content]);
    const whole = Buffer.concat([Buffer.alloc(4), body, Buffer.alloc(4)]);
    whole.writeUInt32BE(content.length);
    whole.writeUInt32BE(crc32(body), whole.length - 4);
    return whole;
  };
  return Buffer.concat([
    Buffer.from('89504e470d0a1a0a', 'hex'),
    chunk('IHDR', Buffer.from('00000001000000010800000000', 'hex')),
    chunk('IDAT', deflateSync(Buffer.alloc(2))),
    chunk(type, Buffer.concat(data.map((each) => Buffer.from(each)))),
    chunk('IEND', Buffer.alloc(0)),
  ]);
}
