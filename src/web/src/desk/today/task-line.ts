/**
 * Turns tasks into rows. The server supplies their text, dates, urgency and order, and this adds an icon and colour.
 */
import {
  CircleAlert,
  ClipboardList,
  FileSpreadsheet,
  KeyRound,
  Landmark,
  LockKeyhole,
  Mail,
  Megaphone,
  MessageSquareText,
  MessageSquareWarning,
  Scale,
  Send,
  Signature,
  Stamp,
  UserRound,
  UserRoundPlus,
  Users,
  Vote,
  type IconNode,
} from 'lucide';
import { linkTo } from '../link.ts';
import type { Task } from '../work.ts';

export interface TaskLine {
  readonly task: Task;
  readonly community: string;
  readonly icon: IconNode;
  readonly tone: 'bad' | 'warn' | undefined;
  /** The route of the screen where the task is done. */
  readonly to: string;
}

const AREA_ICONS: Readonly<Record<string, IconNode>> = {
  poll: Vote,
  term: Users,
  meeting: Users,
  board: Megaphone,
  issue: MessageSquareText,
  petition: Signature,
  roll: FileSpreadsheet,
};
const KIND_ICONS: readonly (readonly [IconNode, readonly string[]])[] = [
  [
    UserRoundPlus,
    [
      'chair_missing',
      'member_missing',
      'name_team',
      'add_canvassers',
      'confirm_colleague',
      'ask_for_confirmation',
      'name_tellers',
      'invite_director',
      'invite_members',
      'invite_caretaker',
      'fill_seat',
    ],
  ],
  [
    UserRound,
    [
      'claims',
      'nominations',
      'find_candidates',
      'candidate_in_doubt',
      'check_forms',
      'member_in_doubt',
      'reinstate_member',
    ],
  ],
  [MessageSquareText, ['objections', 'list_comments']],
  [MessageSquareWarning, ['sms_out', 'sms_signature', 'failed_messages']],
  [Scale, ['check_place']],
  [CircleAlert, ['restored', 'log_waits', 'decide_opening', 'propose_ruling', 'confirm_ruling', 'recount_papers']],
  [Megaphone, ['write_notice', 'post_notice', 'post_result', 'announce']],
  [LockKeyhole, ['name_trustees', 'lock_voters', 'make_credentials', 'make_keys', 'lock_opening', 'finish_count']],
  [Send, ['deliveries', 'remind_voters']],
  [Mail, ['voter_requests', 'door_wishes', 'envelopes', 'enter_ticks']],
  [Stamp, ['seal_boxes', 'paper_seal']],
  [Landmark, ['file_result', 'report_decision', 'record_answer', 'correct_filing', 'record_filing', 'file_change']],
  [KeyRound, ['return_papers', 'hand_over', 'make_own_key', 'use_own_key']],
];

function chooseTone({ urgency, days_left: daysLeft = 0 }: Task): TaskLine['tone'] {
  if (urgency === 'overdue' || (urgency === 'blocking' && daysLeft < 0)) return 'bad';
  return urgency === 'blocking' || urgency === 'soon' ? 'warn' : undefined;
}

export function toTaskLine(task: Task, community: string): TaskLine {
  const icon = KIND_ICONS.find(([, kinds]) => kinds.includes(task.kind))?.[0] ?? AREA_ICONS[task.area] ?? ClipboardList;
  // The committee screen opens the dialog for the task named in its URL.
  const path = task.screen === 'term' ? `term?task=${encodeURIComponent(task.key)}` : task.screen;
  // The result needs no other preparation, so its link opens the confirmation.
  const query = task.step === 'publish_result' ? `?confirm=${task.step}` : '';
  const to = linkTo(path, community, task.of_poll ? task.poll : '') + query;
  return { task, community, icon, tone: chooseTone(task), to };
}
