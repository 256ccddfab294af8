/** Whether the network view can draw a server of this name as a disc. A longer name needs a card. */
export function fitsDisc(name: string): boolean {
  return name.length <= 4;
}
