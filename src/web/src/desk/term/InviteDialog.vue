<script setup lang="ts">
/**
 * Invites a committee member to the staff console, or a caretaker if `member` is omitted. If the member already has
 * an account, it is linked instead.
 */
import { computed, ref, shallowRef, watch } from 'vue';
import { OFFICES } from '../../base/committee.ts';
import { useForm } from '../../base/form.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import { useQuery, type Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { api } from '../client.ts';
import DialogFrame from '../parts/DialogFrame.vue';
import FormActions from '../parts/FormActions.vue';
import LinkCard from '../parts/LinkCard.vue';
import { invitationWords } from '../people/invitation-words.ts';
import { readStaff } from '../people/staff.ts';
import { usePlace } from '../work.ts';
import { listSittingMembers, type Member, type Term } from './term.ts';
import { updateMember } from './update-member.ts';
import { describeInvitation, TEXTS } from './words.ts';

const { community, term, member } = defineProps<{ community: string; term: Term; member: Member | undefined }>();
const { community: communityWork } = usePlace();
const emit = defineEmits<{ close: []; done: [] }>();
const { sending, problem, key, send } = useForm();
const invitation = shallowRef<Schema<'TermInvitation'>>();
// Match the invitation page, which shows the account's role. Deputies have the same role as other members.
const title = member ? OFFICES[member.office === 'deputy' ? 'member' : member.office] : TEXTS.caretaker;

const staff = useQuery(() => readStaff(community));
const colleagues = computed(() => {
  const linkedAccounts = listSittingMembers(term).map(({ account }) => account);
  return (staff.value ?? []).filter(
    (person) => (person.role === 'chair' || person.role === 'member') && !linkedAccounts.includes(person.account),
  );
});
const account = ref('');
// Preselect an existing account with the member's name, which is often the user's own.
watch(colleagues, (people) => (account.value = people.find(({ name }) => name === member?.name)?.account ?? ''));

const invite = (): Promise<void> =>
  send(async () => {
    const body = member ? { member: member.id } : {};
    const params = { path: { community, term: term.id }, header: key(body) };
    invitation.value = await api.POST('/api/v1/communities/{community}/terms/{term}/invitations', { params, body });
  });

const linkAccount = ({ id, name, unit, in_doubt }: Member): Promise<void> =>
  send(async () => {
    const body = { name, account: account.value, ...(unit && !in_doubt && { unit }) };
    await updateMember(community, term, id, body);
    emit('done');
  });
</script>

<template>
  <DialogFrame :heading="t(member ? describeInvitation(member.name) : TEXTS.inviteCaretaker)" @close="$emit('close')">
    <p>{{ t(member ? TEXTS.inviteHint : TEXTS.caretakerHint) }}</p>
    <LinkCard
      v-if="invitation"
      :link="invitation.link"
      :words="invitationWords(communityWork?.name ?? '', title, invitation.link, member?.name ?? '')"
      :until="invitation.expires_at"
      @done="$emit('close')"
    />
    <form v-else @submit.prevent="member && account ? linkAccount(member) : invite()">
      <FormProblem :problem="problem" />
      <label v-if="member && colleagues.length > 0" class="field">
        <span class="hint">{{ t(TEXTS.existingAccountHint) }}</span>
        <select v-model="account">
          <option value="" />
          <option v-for="person in colleagues" :key="person.account + person.role" :value="person.account">
            {{ person.name }} ({{ person.login }})</option>
        </select>
      </label>
      <FormActions
        :label="t(account ? TEXTS.linkAccount : TEXTS.makeLink)"
        :disabled="sending"
        @cancel="$emit('close')"
      />
    </form>
  </DialogFrame>
</template>
