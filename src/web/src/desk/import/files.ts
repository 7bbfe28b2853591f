/** What the import screens know about uploaded files. */

/** The file extensions offered in the picker. The server detects the format from the content. */
export const SHEETS = '.xlsx,.xls,.et,.csv,.txt,.docx,.htm,.html';

/** The names of files uploaded in this tab, keyed by import id. They are not sent to the server. */
export const fileNames = new Map<string, string>();
