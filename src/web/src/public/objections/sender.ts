/** The sender of an issue or objection: either the signed-in owner or someone who enters their details. */
import { computed, reactive, ref } from 'vue';
import { room } from '../../base/figures.ts';
import { loadIdentity } from '../../base/identity/identity.ts';
import { useSession } from '../../base/identity/session.ts';
import { sendsNotices } from '../../base/service.ts';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import { readMobile } from './phone.ts';
import { emptyStatement, readStatement, type Statement } from './statement.ts';

export type Sender = ReturnType<typeof useSender>;

export function useSender(community: string) {
  const session = useSession(community);
  const wantsToType = ref(false);
  const owner = computed(() => (wantsToType.value ? undefined : session.owner));
  return reactive({
    owner,
    /** Whether the user must enter a name, flat and contact. False while the cookie is being read. */
    isTyping: computed(() => !owner.value && !session.isLoading),
    /** The owners who can be selected as the sender. */
    choices: computed(() => (session.owner ? [session.owner] : session.remembered)),
    /** Selects an owner. Omit the ID to enter the details manually. */
    choose(id?: string): void {
      wantsToType.value = id === undefined;
      if (id !== undefined && id !== session.owner?.id) session.choose(id);
    },
    /** Calls `request` with the statement's fields and, if an owner is signed in, their token. */
    async send<T>(
      statement: Statement,
      request: (body: Partial<Statement> & { text: string }, headers: Record<string, string>) => Promise<T>,
    ): Promise<T> {
      await session.findOwner();
      return owner.value
        ? session.withPass(({ headers }) => request({ text: statement.text.trim() }, headers))
        : request(readStatement(statement), {});
    },
  });
}

/** An empty statement, with the flat and name that were last typed in this tab. */
export function beginStatement(community: string): Statement {
  const { name, unit } = loadIdentity(community);
  return { ...emptyStatement(), name, room: unit.room ? t(room(unit)) : '' };
}

export const sendAs = (name: string): Bilingual => bilingual(`以${name}的名义提交`, `Send as ${name}`);

/** Tells the sender how they will receive the answer. */
export function describeWhatFollows(
  subject: 'issue' | 'objection',
  { owner }: Sender,
  { contact }: Statement,
): Bilingual {
  const hasMobile = owner !== undefined || readMobile(contact) !== undefined;
  const sms =
    hasMobile && sendsNotices()
      ? bilingual('有了答复，会发短信告诉您。', 'You will get an SMS when there is an answer.')
      : bilingual('答复不会另外通知，请过几天再来看。', 'You will not be notified, so check back in a few days.');

  const where = owner
    ? bilingual('原话和答复都在“我家”里，不用记编号。', 'You will find your message and the answer in My Home.')
    : subject === 'issue'
      ? bilingual(
          '答复公开在小区主页的“议事”里，按这个编号找。',
          'The answer is published under “Issues” on the community page, with this number.',
        )
      : bilingual(
          '答复公开在“异议与答复”里，按这个编号找。',
          'The answer is published under “Objections and answers”, with this number.',
        );

  return bilingual(sms.zh + where.zh, `${sms.en} ${where.en}`);
}
