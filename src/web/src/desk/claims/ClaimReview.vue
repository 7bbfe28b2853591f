<script setup lang="ts">
/** Compares an owner registration with the roll, and shows its documents and the decision. */
import { computed, onMounted, ref, useTemplateRef } from 'vue';
import { area, dayNamed, groupedSerial, room } from '../../base/figures.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import { useQuery } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { BASES, REASONS } from '../../public/claims/words.ts';
import { moment } from '../calendar.ts';
import { api, readVersion } from '../client.ts';
import { linkToFlat } from '../roll/flats.ts';
import SecondReview from '../owner-changes/SecondReview.vue';
import ClaimPaper from './ClaimPaper.vue';
import { flatOf, type Claim } from './claims.ts';
import DecisionForm from './DecisionForm.vue';
import UndoDialog from './UndoDialog.vue';
import { DECISION_TEXTS, STATES, TEXTS } from './words.ts';
import './claims.css';

const { community, claim, mayDecide } = defineProps<{
  community: string;
  claim: Claim;
  /** Whether the user may approve or reject the registration. */
  mayDecide: boolean;
}>();
defineEmits<{ decided: [] }>();

const claimQuery = useQuery(() =>
  readVersion(
    api.POST('/api/v1/communities/{community}/claims/{claim}/look', {
      params: { path: { community, claim: claim.id } },
    }),
  ),
);

const wasChangedElsewhere = ref(false);
async function reloadAfterConflict(): Promise<void> {
  await claimQuery.again();
  wasChangedElsewhere.value = true;
}
const isNameOnRoll = computed(() => claimQuery.value?.value.is_name_on_roll ?? false);

const isUndoing = ref(false);
async function finishUndoing(): Promise<void> {
  isUndoing.value = false;
  await claimQuery.again();
}

const heading = useTemplateRef<HTMLElement>('heading');
onMounted(() => heading.value?.focus());
</script>

<template>
  <h1 ref="heading" tabindex="-1">
    {{ t(room(flatOf(claim))) }}
    <small>{{ groupedSerial(claim.number) }} · {{ t(moment(claim.created_at)) }}</small>
  </h1>
  <p v-if="claim.is_phone_change">
    <span class="tag warn">{{ t(TEXTS.phoneChange) }}</span>
    {{ ' ' }}
    <template v-if="claim.due_on">
      {{ t(TEXTS.promised) }}{{ t(dayNamed(claim.due_on)) }} · <strong>{{ t(TEXTS.checkPapers) }}</strong>
    </template>
  </p>
  <AskedPart v-slot="{ value: { value: details, version } }" :asked="claimQuery">
    <div class="review">
      <section class="card">
        <table class="list">
          <thead>
            <tr>
              <td></td>
              <th scope="col">{{ t(TEXTS.claimed) }}</th>
              <th scope="col">{{ t(TEXTS.onRoll) }}</th>
            </tr>
          </thead>
          <tbody>
            <tr>
              <th scope="row">{{ t(TEXTS.name) }}</th>
              <td>
                <template v-if="details.claimant">
                  <strong lang="zh-CN">{{ details.claimant.name }}</strong>
                  <br />
                  <small v-if="details.on_roll">
                    {{ isNameOnRoll ? `✓ ${t(TEXTS.sameName)}` : t(TEXTS.otherName) }}
                  </small>
                </template>
                <template v-else>{{ t(TEXTS.erased) }}</template>
              </td>
              <td v-if="details.is_owner_unknown">{{ t(TEXTS.ownerUnknown) }}</td>
              <td v-else>
                <p v-for="holder in details.on_roll" :key="holder.name">
                  <strong lang="zh-CN">{{ holder.name }}</strong>
                  <small v-if="holder.last_four"> · {{ t(TEXTS.lastFour) }} {{ holder.last_four }}</small>
                  <small v-if="holder.share"> · {{ t(TEXTS.share) }} {{ holder.share }}</small>
                  <small v-if="holder.certificate"> · {{ t(TEXTS.certificate) }} {{ holder.certificate }}</small>
                </p>
                <template v-if="!details.on_roll">{{ t(details.base ? TEXTS.notOnRoll : TEXTS.noRoll) }}</template>
              </td>
            </tr>
            <tr v-if="details.claimant?.phone">
              <th scope="row">{{ t(TEXTS.phone) }}</th>
              <td>
                <a :href="`tel:${details.claimant.phone}`">{{ details.claimant.phone }}</a>
                <br />
                <small v-if="details.is_phone_proven">✓ {{ t(TEXTS.phoneProven) }}</small>
                <small v-else-if="claim.is_phone_change">{{ t(TEXTS.phoneUnproven) }}</small>
              </td>
              <td>
                <RouterLink v-if="details.on_roll" :to="linkToFlat(community, flatOf(claim))">
                  {{ t(TEXTS.flat) }}
                </RouterLink>
              </td>
            </tr>
            <tr>
              <th scope="row">{{ t(TEXTS.basis) }}</th>
              <td>{{ t(BASES[claim.basis] ?? TEXTS.basis) }}</td>
              <td>
                <template v-if="details.area_centi_m2 !== undefined">
                  {{ t(TEXTS.area) }}
                  {{ t(area(details.area_centi_m2)) }}
                </template>
              </td>
            </tr>
            <tr v-if="details.claimant?.note">
              <th scope="row">{{ t(TEXTS.note) }}</th>
              <td colspan="2" class="text" lang="zh-CN">{{ details.claimant.note }}</td>
            </tr>
          </tbody>
        </table>
      </section>
      <section class="card papers">
        <h2>{{ t(TEXTS.files) }}</h2>
        <p v-if="details.files.length === 0">{{ t(TEXTS.noFiles) }}</p>
        <ClaimPaper
          v-for="(file, index) in details.files"
          :key="file.id"
          :community="community"
          :claim="claim.id"
          :file="file"
          :name="`${t(TEXTS.photo)} ${index + 1}`"
        />
      </section>
      <section class="card">
        <p v-if="wasChangedElsewhere && details.claim.state === 'open'" class="panel warn" role="alert">
          {{ t(TEXTS.changed) }}
        </p>
        <DecisionForm
          v-if="mayDecide && details.claim.state === 'open'"
          :community="community"
          :details="details"
          :version="version"
          :is-name-on-roll="isNameOnRoll"
          @decided="$emit('decided')"
          @stale="reloadAfterConflict"
        />
        <template v-else>
          <p>
            <strong>{{ t(STATES[details.claim.state]) }}</strong>
            <template v-if="details.claim.reason"> · {{ t(REASONS[details.claim.reason] ?? TEXTS.state) }}</template>
            <small v-if="details.claim.decided_at">
              {{ ' ' }}{{ t(moment(details.claim.decided_at)) }}
            </small>
          </p>
          <p v-if="details.claimant?.answer">
            {{ t(TEXTS.answered) }}
            <span class="text" lang="zh-CN">{{ details.claimant.answer }}</span>
          </p>
          <SecondReview
            v-if="details.second_review"
            :community="community"
            :subject="{ claim: claim.id }"
            :review="details.second_review"
            :may-decide="mayDecide"
            @reviewed="claimQuery.again()"
          />
          <button v-if="mayDecide && details.can_undo" type="button" class="quiet" @click="isUndoing = true">
            {{ t(DECISION_TEXTS.undo) }}
          </button>
          <UndoDialog
            v-if="isUndoing"
            :community="community"
            :claim="claim.id"
            :version="version"
            @close="isUndoing = false"
            @done="finishUndoing"
          />
        </template>
      </section>
    </div>
  </AskedPart>
</template>
