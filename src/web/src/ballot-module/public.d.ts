/**
 * Casts a Yepiao ballot from a browser or from Node.js 20 or later.
 *
 * Whoever runs this module sees the voter's credential and choices, and could change the choices.
 */

/**
 * Opens the ballot of a link, which comes from a slip or from `POST …/ballot-links`. Rejects if it cannot vote now.
 */
export declare function openBallot(link: string, options?: Options): Promise<Ballot>;

export interface Options {
  /** The language of the service's error messages. The default is `zh`. */
  readonly language?: 'zh' | 'en';
  /**
   * The key of the owner's approved registration. It confirms her identity, so you can call `cast` at once. If it does
   * not open this ballot, `openBallot` rejects, usually with `check_missing`.
   */
  readonly key?: string;
}

export interface Ballot {
  /** The questions, exactly as they were fixed when voting opened. */
  readonly questions: readonly Question[];
  /** Candidates who are still on the ballot but can no longer be elected. Show them to the voter. */
  readonly withdrawn: readonly string[];
  /** Whose slip this is. The name is masked. */
  readonly voter: { readonly room: string; readonly name: string };
  /** How this voter can confirm their identity without a `key`. */
  readonly methods: readonly ('sms' | 'witness' | 'official' | 'digits')[];
  /** For `witness`: the slip's serial, which the teller enters together with `pairing`. */
  readonly serial: string;
  /** For `witness`: four digits that the voter tells the teller who checks their ID. */
  readonly pairing: string;

  /** For `sms`: sends a code to the phone on the roll. Check `smsUnavailable` before you tell the voter to expect it. */
  sendCode(): Promise<CodeRequest>;
  /** Confirms the voter with the SMS code or, for `digits`, the last four characters of their ID number. */
  confirm(code: string, method?: 'sms' | 'digits'): Promise<void>;
  /** For `official`: returns the URL at which the voter proves their identity. */
  startRealNameCheck(): Promise<string>;
  /**
   * Encrypts and casts one choice for each question, and verifies the receipt. Rejects with `not_recognised` until the
   * voter is confirmed. Repeating the call with the same choices never casts a second ballot.
   */
  cast(choices: readonly Choice[]): Promise<Receipt>;
}

export interface CodeRequest {
  /** The masked number. */
  readonly phone: string;
  /** How long the code is held back, because the phone has just received another one. */
  readonly waitSeconds: number;
  /**
   * Present if nothing could be sent, so offer another of the ballot's `methods`. With `no_provider`, the service has no
   * SMS. With `outage`, the code is still sent if the problem is fixed within ten minutes.
   */
  readonly smsUnavailable?: 'no_provider' | 'outage';
}

export interface Question {
  readonly question: string;
  readonly answers: readonly string[];
  /** The fewest answers that the voter may choose. */
  readonly min: number;
  /** The most answers that the voter may choose. */
  readonly max: number;
  /** Whether `'blank'` is allowed. */
  readonly blank?: boolean;
}

/** The indexes of the chosen answers, counted from 0, or a blank vote. */
export type Choice = readonly number[] | 'blank';

export interface Receipt {
  /** Identifies the ballot in the public log. */
  readonly tracker: string;
  /** The signed receipt, for `yepiao verify --receipt`. Give it to the voter. */
  readonly receipt: string;
  /** False if the signature is valid, but the public log could not be reached. */
  readonly inLog: boolean;
}

export interface FieldError {
  /** A JSON pointer into the request's body. */
  readonly pointer: string;
  readonly code: string;
  readonly detail?: string;
}

export declare class BallotError extends Error {
  /** An error code of the API, or `bad_link`, `bad_choices`, `bad_election`, `bad_receipt` or `network`. */
  readonly code: string;
  /** The invalid fields of the request that the module sent. Empty for other errors. */
  readonly errors: readonly FieldError[];
  /** How many seconds the service asks you to wait. */
  readonly retryAfter: number | undefined;
  /** The receipt of a slip that has voted already, or the one that failed with `bad_receipt`. */
  readonly receipt: string | undefined;
}
