/** What somebody writes in an objection or an issue. None of it is published. */
export interface Statement {
  text: string;
  name: string;
  room: string;
  contact: string;
}

export const emptyStatement = (): Statement => ({ text: '', name: '', room: '', contact: '' });

export const trimStatement = ({ text, name, room, contact }: Statement): Statement => ({
  text: text.trim(),
  name: name.trim(),
  room: room.trim(),
  contact: contact.trim(),
});
