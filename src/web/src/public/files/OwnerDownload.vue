<script setup lang="ts">
/** Lets a signed-in owner download a record that is no longer public. */
import { ref } from 'vue';
import { bytes, Refused } from '../../base/api.ts';
import { useForm } from '../../base/form.ts';
import { PHONE_FALLBACKS } from '../../base/identity/identity.ts';
import OwnerGate from '../../base/identity/OwnerGate.vue';
import { useSession } from '../../base/identity/session.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import { canSaveFiles, OPEN_IN_BROWSER, saveBytes } from '../../base/save.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { path } from '../poll.ts';

const { community } = defineProps<{ community: string }>();

const TEXTS = {
  intro: bilingual('每次下载都会记下房号。', 'Each download is logged with your flat.'),
  download: bilingual('下载选举档案', 'Download the record'),
  saved: bilingual(
    '已下载 record.zip：里面是名册、规则、投票记录和签名的结果。请原样保存，不要解压；谁都可以在核对页验证它完整、没有改过。',
    'Saved record.zip, with the roll, rules, voting log and signed result. Do not unzip it. Anyone can verify that it is complete and unchanged.',
  ),
  verify: bilingual('去核对', 'Check it'),
};

const session = useSession(community);
const isSaved = ref(false);
const { sending, problem, send } = useForm();

async function download(pass: string): Promise<void> {
  try {
    saveBytes(new Blob([(await bytes(path('record'), { headers: { 'Yepiao-Secret': pass } })).slice()]), 'record.zip');
    isSaved.value = true;
  } catch (reason) {
    // This route returns the same error for an expired token as for a missing one.
    if (!(reason instanceof Refused && reason.code === 'record_not_public')) throw reason;
    await session.renew();
  }
}
</script>

<template>
  <!-- This comes before the sign-in, which the owner would have to repeat in the other browser. -->
  <p v-if="!canSaveFiles()" class="panel warn">{{ t(OPEN_IN_BROWSER) }}</p>
  <OwnerGate v-else v-slot="{ pass, name }" :community="community" needs="code_or_check" :ways="PHONE_FALLBACKS">
    <p class="card">
      <b lang="zh-CN">{{ name }}</b>
      <br />{{ t(TEXTS.intro) }}
    </p>
    <p v-if="isSaved" class="card" role="status">{{ t(TEXTS.saved) }} <a href="/verify">{{ t(TEXTS.verify) }}</a></p>
    <FormProblem :problem="problem" />
    <div class="foot">
      <button type="button" class="button main" :disabled="sending" @click="send(() => download(pass))">
        {{ t(TEXTS.download) }}
      </button>
    </div>
  </OwnerGate>
</template>
