<script setup lang="ts">
/** Shows how the nominee's identity was verified: by SMS code, or by two staff members checking an ID document. */
import { IdCard, Smartphone, TriangleAlert } from 'lucide';
import { computed } from 'vue';
import { groupedSerial } from '../../base/figures.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import type { Schema } from '../../base/query.ts';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import { day } from '../calendar.ts';
import type { OpenNomination } from './nominations.ts';
import { isIdentified } from './review-state.ts';
import { TEXTS } from './words.ts';

const { nominee, names } = defineProps<OpenNomination>();
const verifierNames = computed(() => nominee.identified_by.map((account) => names?.get(account) ?? '…').join('、'));
const isVerified = computed(() => isIdentified(nominee));

function describePhoneChange(at: string): Bilingual {
  const { zh, en } = day(at);
  return bilingual(
    `凭验证码报的名，但名册上这位业主的手机号是工作人员在 ${zh}登记或更改的，收到验证码的不一定是本人。审查以前，请当面向本人核实。`,
    `The nomination was confirmed by SMS code, but staff added or changed this owner’s phone number on ${en}. Someone else may have received the code. Ask the owner in person before you review.`,
  );
}

function describeRegistration({ approved_by: name, approved_at: at }: Schema<'NomineeRegistration'>): Bilingual {
  const { zh, en } = day(at);
  return bilingual(
    `号码来自业主登记，${name} ${zh}核对通过。`,
    `The number comes from this owner’s registration, which ${name} approved on ${en}.`,
  );
}
</script>

<template>
  <p v-if="nominee.phone_changed_at" class="note warn">
    <AppIcon :icon="TriangleAlert" />{{ t(describePhoneChange(nominee.phone_changed_at)) }}
  </p>
  <div v-else class="note">
    <AppIcon :icon="nominee.identified_by_code ? Smartphone : IdCard" />
    <div>
      <b v-if="nominee.identified_by_code">{{ t(TEXTS.byCode) }}</b>
      <template v-else>
        <b>{{ t(isVerified ? TEXTS.documentSeen : TEXTS.byDocument) }}</b>
        <p v-if="!isVerified && nominee.is_sent_without_code">
          {{ t(TEXTS.compareReceipt) }}<strong class="keep">{{ groupedSerial(details.nomination.number) }}</strong>
        </p>
        <p v-if="verifierNames">
          {{ t(TEXTS.sawIt) }}<span lang="zh-CN">{{ verifierNames }}</span>
        </p>
      </template>
      <p v-if="nominee.registration">{{ t(describeRegistration(nominee.registration)) }}</p>
    </div>
  </div>
</template>
