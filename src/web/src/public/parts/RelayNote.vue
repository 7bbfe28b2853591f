<script setup lang="ts">
/** Explains who entered a poll or notice on behalf of another organisation (代录). */
import { ENTERERS, type Enterer } from '../../base/relay.ts';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';

defineProps<{
  by: Enterer;
  /** The poll's convener. Omitted for notices, whose signature names the issuer. */
  convener?: Bilingual;
}>();

const TEXTS = {
  poll: (role: Bilingual, body: Bilingual): Bilingual =>
    bilingual(
      `这次表决是${role.zh}以${body.zh}的名义录入的（代录）。`,
      `This poll was entered by ${role.en} on behalf of ${body.en.toLowerCase()}.`,
    ),
  notice: (role: Bilingual): Bilingual =>
    bilingual(
      `这份公告是${role.zh}以落款单位的名义录入的（代录）。`,
      `This notice was entered by ${role.en} on behalf of its issuer.`,
    ),
  staff: bilingual(
    '小区工作人员指本小区的业委会、筹备组等，不是物业。',
    ' The staff are the community’s own committee or group, not the property company.',
  ),
};
</script>

<template>
  <p class="panel warn">
    {{ t(convener ? TEXTS.poll(ENTERERS[by], convener) : TEXTS.notice(ENTERERS[by])) }}{{ ['chair', 'member', 'staff'].includes(by) ? t(TEXTS.staff) : '' }}
  </p>
</template>
