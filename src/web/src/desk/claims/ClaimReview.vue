<script setup lang="ts">
/** Compares an owner registration with the roll, and shows its documents and the decision. */
import { computed, onMounted, ref, useTemplateRef } from 'vue';
import { ask } from '../../base/asked.ts';
import { area, dayNamed, groupedSerial, room } from '../../base/figures.ts';
import { say } from '../../base/lang.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import { BASES, REASONS } from '../../public/claims/words.ts';
import { moment } from '../calendar.ts';
import { api, readVersion } from '../client.ts';
import { linkToFlat } from '../roll/flats.ts';
import SecondReview from '../owner-changes/SecondReview.vue';
import ClaimPaper from './ClaimPaper.vue';
import { flatOf, type Claim } from './claims.ts';
import DecisionForm from './DecisionForm.vue';
import { STATES, T } from './words.ts';
import './claims.css';

const { community, claim, mayDecide } = defineProps<{
  community: string;
  claim: Claim;
  /** Whether the user may approve or reject the registration. */
  mayDecide: boolean;
}>();
defineEmits<{ decided: [] }>();

const claimQuery = ask(() =>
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

const heading = useTemplateRef<HTMLElement>('heading');
onMounted(() => heading.value?.focus());
</script>

<template>
  <h1 ref="heading" tabindex="-1"
    >{{ say(room(flatOf(claim))) }}
    <small>{{ groupedSerial(claim.number) }} · {{ say(moment(claim.created_at)) }}</small></h1
  >
  <p v-if="claim.is_phone_change">
    <span class="tag warn">{{ say(T.phoneChange) }}</span>{{ ' '
    }}<template v-if="claim.due_on"
      >{{ say(T.promised) }}{{ say(dayNamed(claim.due_on)) }} · <strong>{{ say(T.checkPapers) }}</strong></template
    >
  </p>
  <AskedPart v-slot="{ value: { value: details, version } }" :asked="claimQuery">
    <div class="review">
      <section class="card">
        <table class="list">
          <thead>
            <tr>
              <td></td>
              <th scope="col">{{ say(T.claimed) }}</th>
              <th scope="col">{{ say(T.onRoll) }}</th>
            </tr>
          </thead>
          <tbody>
            <tr>
              <th scope="row">{{ say(T.name) }}</th>
              <td>
                <template v-if="details.claimant">
                  <strong lang="zh-CN">{{ details.claimant.name }}</strong><br />
                  <small v-if="details.on_roll">{{ isNameOnRoll ? `✓ ${say(T.sameName)}` : say(T.otherName) }}</small>
                </template>
                <template v-else>{{ say(T.erased) }}</template>
              </td>
              <td v-if="details.is_owner_unknown">{{ say(T.ownerUnknown) }}</td>
              <td v-else>
                <p v-for="holder in details.on_roll" :key="holder.name">
                  <strong lang="zh-CN">{{ holder.name }}</strong>
                  <small v-if="holder.last_four"> · {{ say(T.lastFour) }} {{ holder.last_four }}</small>
                  <small v-if="holder.share"> · {{ say(T.share) }} {{ holder.share }}</small>
                  <small v-if="holder.certificate"> · {{ say(T.certificate) }} {{ holder.certificate }}</small>
                </p>
                <template v-if="!details.on_roll">{{ say(T.notOnRoll) }}</template>
              </td>
            </tr>
            <tr v-if="details.claimant">
              <th scope="row">{{ say(T.phone) }}</th>
              <td>
                <a :href="`tel:${details.claimant.phone}`">{{ details.claimant.phone }}</a><br />
                <small v-if="details.is_phone_proven">✓ {{ say(T.phoneProven) }}</small>
                <small v-else-if="claim.is_phone_change">{{ say(T.phoneUnproven) }}</small>
              </td>
              <td
                ><RouterLink v-if="details.on_roll" :to="linkToFlat(community, flatOf(claim))">{{
                  say(T.flat)
                }}</RouterLink></td
              >
            </tr>
            <tr>
              <th scope="row">{{ say(T.basis) }}</th>
              <td>{{ say(BASES[claim.basis] ?? T.basis) }}</td>
              <td
                ><template v-if="details.area_centi_m2 !== undefined"
                  >{{ say(T.area) }} {{ say(area(details.area_centi_m2)) }}</template
                ></td
              >
            </tr>
            <tr v-if="details.claimant?.note">
              <th scope="row">{{ say(T.note) }}</th>
              <td colspan="2" class="text" lang="zh-CN">{{ details.claimant.note }}</td>
            </tr>
          </tbody>
        </table>
      </section>
      <section class="card papers">
        <h2>{{ say(T.files) }}</h2>
        <p v-if="details.files.length === 0">{{ say(T.noFiles) }}</p>
        <ClaimPaper
          v-for="(file, index) in details.files"
          :key="file.id"
          :community="community"
          :claim="claim.id"
          :file="file"
          :name="`${say(T.photo)} ${index + 1}`"
        />
      </section>
      <section class="card">
        <p v-if="wasChangedElsewhere && details.claim.state === 'open'" class="panel warn" role="alert">{{
          say(T.changed)
        }}</p>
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
            <strong>{{ say(STATES[details.claim.state]) }}</strong>
            <template v-if="details.claim.reason"> · {{ say(REASONS[details.claim.reason] ?? T.state) }}</template>
            <small v-if="details.claim.decided_at">{{ ' ' }}{{ say(moment(details.claim.decided_at)) }}</small>
          </p>
          <p v-if="details.claimant?.answer"
            >{{ say(T.answered) }} <span class="text" lang="zh-CN">{{ details.claimant.answer }}</span></p
          >
          <SecondReview
            v-if="details.second_review"
            :community="community"
            :subject="{ claim: claim.id }"
            :review="details.second_review"
            :may-decide="mayDecide"
            @reviewed="claimQuery.again()"
          />
        </template>
      </section>
    </div>
  </AskedPart>
</template>
