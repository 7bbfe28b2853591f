<script setup lang="ts">
/** The list's printouts and spreadsheet, and a menu for what is needed less often. */
import { ChevronDown, Download, Printer } from 'lucide';
import { computed, ref, shallowRef } from 'vue';
import { useRouter } from 'vue-router';
import { useForm } from '../../base/form.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import ChoiceField from '../../base/parts/ChoiceField.vue';
import { toChoices } from '../../base/parts/choices.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import QrCode from '../../base/QrCode.vue';
import { toQueryString, useQuery, type Schema } from '../../base/query.ts';
import { hasPublicAddress } from '../../base/service.ts';
import { t, type Bilingual } from '../../i18n/index.ts';
import { api } from '../client.ts';
import { saveSheet } from '../file.ts';
import DropMenu from '../frame/DropMenu.vue';
import { linkTo } from '../link.ts';
import SlipsDialog from '../opening/SlipsDialog.vue';
import { SLIP_TEXTS } from '../opening/words.ts';
import DialogFrame from '../parts/DialogFrame.vue';
import FormDialog from '../parts/FormDialog.vue';
import PageActions from '../parts/PageActions.vue';
import SheetView from '../parts/SheetView.vue';
import type { Role } from '../screen.ts';
import { tell } from '../told.ts';
import { DESK_TEXTS } from '../words.ts';
import { usePlace } from '../work.ts';
import type { Filter, ListContext } from './homes.ts';
import { DELIVERY, MENU, PHOTO_RULES, TEXTS } from './words.ts';

const { context, filter } = defineProps<{ context: ListContext; filter: Filter }>();
const emit = defineEmits<{ scan: []; changed: [] }>();

const { path } = context;
const router = useRouter();
const place = usePlace();
const doorsUrl = `${location.origin}/doors`;

const hasRole = (...wanted: readonly Role[]): boolean => wanted.some((role) => context.roles.includes(role));
const isImpartial = computed(() => context.summary.participation !== 'conflict');
const mayExport = computed(() => isImpartial.value && hasRole('chair', 'member', 'supervisor', 'teller'));
const seesRegister = computed(() => isImpartial.value && hasRole('chair', 'member', 'supervisor', 'canvasser'));
const mayDeliver = computed(() => context.mayRecord && !context.summary.paper_only);

const issuer = useQuery(async () => {
  const isInTime = ['announced', 'open'].includes(place.poll.value?.state ?? '');
  if (!mayDeliver.value || !hasRole('chair') || !isInTime) return undefined;

  return (await api.GET('/api/v1/communities/{community}/polls/{poll}/voters', { params: { path } })).made_by;
});

const { sending, problem, send } = useForm();
const sheet = shallowRef<{ readonly html: string; readonly name: Bilingual }>();
const showSheet = (name: Bilingual, load: () => Promise<string>): Promise<void> =>
  send(async () => {
    sheet.value = { html: await load(), name };
  });

function printList(): Promise<void> {
  const { state, ...rest } = filter;
  const query = { ...rest, ...(state === 'open' ? { open: true } : state && { state: state as Schema<'HomeState'> }) };
  return showSheet(MENU.list, () =>
    api.GET('/api/v1/communities/{community}/polls/{poll}/doors/lists', { params: { path, query }, parseAs: 'text' }),
  );
}

function printRegister(): Promise<void> {
  const { building, stair } = filter;
  const params = { path, query: { ...(building && { building }), ...(stair && { stair }) } };
  return showSheet(MENU.register, () =>
    api.GET('/api/v1/communities/{community}/polls/{poll}/doors/register', { params, parseAs: 'text' }),
  );
}

const printTickList = (): Promise<void> =>
  showSheet(MENU.tickList, () =>
    api.GET('/api/v1/communities/{community}/polls/{poll}/ticks/sheet', { params: { path }, parseAs: 'text' }),
  );

const save = (): Promise<void> =>
  send(() =>
    saveSheet(
      `/api/v1/communities/${path.community}/polls/${path.poll}/homes${toQueryString(filter)}`,
      t(TEXTS.heading),
    ),
  );

const draftNotice = (): Promise<void> =>
  send(async () => {
    const { notice } = await api.POST('/api/v1/communities/{community}/polls/{poll}/doors/notice', {
      params: { path },
    });
    await router.push(linkTo(`notices/${notice}`, path.community, path.poll));
  });

const dialog = ref<'slips' | 'phone' | 'photo_rule'>();
const photoRule = ref<Schema<'PhotoRule'> | ''>(context.summary.photo_rule);

async function savePhotoRule(): Promise<void> {
  const body = { photo_rule: photoRule.value || 'never' } as const;
  await api.POST('/api/v1/communities/{community}/polls/{poll}/doors/photo-rule', { params: { path }, body });
  tell(MENU.photoRuleSet);
  emit('changed');
}
</script>

<template>
  <PageActions>
    <button
      v-if="issuer.value === 'service' && context.summary.marks['undelivered']"
      type="button"
      class="button"
      @click="dialog = 'slips'"
    >
      {{ t(SLIP_TEXTS.heading) }}
    </button>
    <template v-if="mayExport">
      <!-- The printout cannot be narrowed by a search. -->
      <button v-if="!filter.q" type="button" class="button" :disabled="sending" @click="printList">
        <AppIcon :icon="Printer" />{{ t(MENU.print) }}
      </button>
      <button type="button" class="button" :disabled="sending" @click="save">
        <AppIcon :icon="Download" />{{ t(DESK_TEXTS.saveSheet) }}
      </button>
    </template>
    <DropMenu v-if="context.mayRecord || seesRegister" class="home-menu">
      <template #button>
        {{ t(MENU.more) }}<AppIcon :icon="ChevronDown" />
      </template>
      <button v-if="mayDeliver" type="button" @click="$emit('scan')">{{ t(DELIVERY.scan) }}</button>
      <button v-if="context.mayRecord && hasPublicAddress()" type="button" @click="dialog = 'phone'">
        {{ t(MENU.phone) }}
      </button>
      <button
        v-if="['before_voting', 'entering'].includes(context.summary.tick_stage)"
        type="button"
        @click="printTickList"
      >
        {{ t(MENU.tickList) }}
      </button>
      <button v-if="seesRegister" type="button" @click="printRegister">
        {{ t(MENU.register) }}
      </button>
      <button
        v-if="context.mayRecord && context.summary.unreachable > 0 && hasRole('chair', 'member')"
        type="button"
        @click="draftNotice"
      >
        {{ t(MENU.notice(context.summary.unreachable)) }}
      </button>
      <button v-if="mayDeliver && hasRole('chair')" type="button" @click="dialog = 'photo_rule'">
        {{ t(MENU.photoRule) }}
      </button>
    </DropMenu>
  </PageActions>
  <FormProblem :problem="problem" />
  <SlipsDialog v-if="dialog === 'slips'" @close="dialog = undefined" />
  <DialogFrame v-if="dialog === 'phone'" :heading="t(MENU.phone)" @close="dialog = undefined">
    <p>{{ t(MENU.phoneHow) }} <a :href="doorsUrl">{{ t(MENU.toDoors) }}</a></p>
    <QrCode class="doors-code" :text="doorsUrl" :label="doorsUrl" />
  </DialogFrame>
  <FormDialog
    v-if="dialog === 'photo_rule'"
    :heading="t(MENU.photoRule)"
    :button="t(DESK_TEXTS.save)"
    :submit="savePhotoRule"
    @close="dialog = undefined"
    @done="dialog = undefined"
  >
    <ChoiceField v-model="photoRule" :label="t(MENU.photoRuleHint)" :choices="toChoices(PHOTO_RULES)" />
  </FormDialog>
  <SheetView v-if="sheet" :html="sheet.html" :name="t(sheet.name)" @close="sheet = undefined" />
</template>
