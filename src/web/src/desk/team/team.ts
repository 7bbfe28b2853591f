/** Reads a poll's team and works out what the form proposes. */
import type { Schema } from '../../base/query.ts';
import { api } from '../client.ts';
import { readPreparation, usesServiceKey, type Preparation } from '../opening/steps.ts';
import { readStaff, type Colleague } from '../people/staff.ts';
import { newestVersion, votingTotals } from '../roll/voters.ts';

export type Member = Schema<'TeamMember'>;
export type Side = Member['side'];
/** The console no longer offers `chair`, but existing polls may use it. */
export type KeyHolders = Schema<'NewTeam'>['key_holders'] | 'service';

/** Larger communities can be expected to find trustees outside the team. */
const MAX_VOTERS_FOR_TEAM_KEYS = 100;

export interface TeamFacts extends Preparation {
  readonly members: readonly Member[];
  readonly staff: readonly Colleague[];
  readonly voterCount: number;
}

export async function readTeam(community: string, poll: string): Promise<readonly Member[]> {
  const params = { path: { community, poll } };
  const team = await api.GET('/api/v1/communities/{community}/polls/{poll}/team', { params });
  return team.members;
}

export async function readTeamFacts(community: string, poll: string): Promise<TeamFacts> {
  const [preparation, members, staff, roll] = await Promise.all([
    readPreparation(community, poll),
    readTeam(community, poll),
    readStaff(community),
    newestVersion(community),
  ]);
  return { ...preparation, members, staff, voterCount: roll ? votingTotals(roll).people : 0 };
}

export function findKeyHolders(facts: TeamFacts): KeyHolders {
  if (usesServiceKey(facts)) return 'service';

  const count = facts.members.filter((member) => member.is_trustee).length;
  if (count === 0) return 'others';
  return count === 1 ? 'chair' : 'team';
}

export function proposeKeyHolders(facts: TeamFacts): KeyHolders {
  const { members, trustees, poll, voterCount } = facts;
  const current = findKeyHolders(facts);
  const isDecided = members.length > 0 || trustees !== undefined;
  if (poll.paper_only || (isDecided && current !== 'chair')) return current;
  return voterCount > MAX_VOTERS_FOR_TEAM_KEYS ? 'others' : 'team';
}

/** Maps the names that the chair can choose to their accounts. Namesakes are told apart by their logins. */
export function listAccounts(staff: readonly Colleague[], chair: string | undefined): Map<string, string> {
  // Supervisors and auditors have to accept an invitation, whatever other roles they hold.
  const overseers = staff.filter(({ role }) => ['supervisor', 'auditor'].includes(role)).map(({ account }) => account);
  const eligible = staff.filter(
    ({ account, role }) =>
      account !== chair && !overseers.includes(account) && ['member', 'teller', 'canvasser'].includes(role),
  );

  const accounts = new Map<string, string>();
  for (const { name, login, account } of eligible) {
    const hasNamesake = eligible.some((other) => other.name === name && other.account !== account);
    accounts.set(hasNamesake ? `${name} (${login})` : name, account);
  }
  return accounts;
}
