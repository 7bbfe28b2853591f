<script setup lang="ts">
/** Turns two-factor sign-in on or off. The operator confirms the change with a code sent to their phone. */
import { ShieldAlert, ShieldCheck } from 'lucide';
import { ref } from 'vue';
import { RouterLink } from 'vue-router';
import AskedPart from '../../base/parts/AskedPart.vue';
import FoldPart from '../../base/parts/FoldPart.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import { useQuery } from '../../base/query.ts';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import { CODE_LABEL, requestOwnCode } from '../account/codes.ts';
import { api } from '../client.ts';
import SmsCodeField from '../entry/SmsCodeField.vue';
import { linkTo } from '../link.ts';
import FormDialog from '../parts/FormDialog.vue';
import VerdictCard from '../term/VerdictCard.vue';
import { tell } from '../told.ts';

const state = useQuery(async () => {
  const [factor, { phone }] = await Promise.all([
    api.GET('/api/v1/system/second-factor'),
    api.GET('/api/v1/me/profile'),
  ]);
  return { ...factor, hasPhone: phone !== undefined };
});

const isSwitching = ref(false);
const code = ref('');

async function setEnabled(on: boolean): Promise<void> {
  await api.PUT('/api/v1/system/second-factor', { body: { is_on: on, code: code.value } });
  isSwitching.value = false;
  code.value = '';
  await state.again();
  tell(on ? TEXTS.turnedOn : TEXTS.turnedOff);
}

const describePhones = (count: number): Bilingual =>
  bilingual(
    `有 ${count} 个账号没有手机号。开启期间，他们下次登录时自己登记。`,
    `Accounts without a phone number: ${count}. While sign-in codes are on, these users will be asked to add one when they next sign in.`,
  );

const describeApiClients = (logins: readonly string[]): Bilingual =>
  bilingual(
    `最近 30 天，有程序（多半是安装或对接用的）用这些账号的密码登录过：${logins.join('、')}。程序还要用的，请主人在“我的账号”里生成有全部权限的程序令牌（给程序专用的密码），否则开启期间它登录不了；主人不知道这回事的，请主人换密码。`,
    `In the last 30 days these accounts signed in without a browser, probably from a script: ${logins.join(', ')}. While codes are on, scripts need an API token with full access, which can be created under My account. Anyone who does not recognise this activity should change their password.`,
  );

const TEXTS = {
  on: bilingual('登录验证码已开启', 'Sign-in codes are on'),
  off: bilingual('登录验证码没有开启', 'Sign-in codes are off'),
  onNote: bilingual(
    '在新的电脑或手机上登录，还要输入短信里的验证码。',
    'Signing in on a new device requires an SMS code.',
  ),
  offNote: bilingual(
    '只凭密码就能看到业主的姓名和手机号。',
    'A password is all it takes to see owners’ names and phone numbers.',
  ),
  details: bilingual('验证码怎么用，收不到怎么办', 'How the codes work, and what to do if none arrives'),
  what: bilingual(
    '开启期间，工作人员在新的电脑或手机上登录，还要输入短信里的验证码，之后 30 天不用再输。正在工作的人不会被退出。',
    'Staff enter an SMS code when they sign in on a new device, which is then remembered for 30 days. Turning codes on does not sign anyone out.',
  ),
  obstacle: bilingual('现在发不出登录验证码。', 'Sign-in codes cannot be sent right now: '),
  noPhone: bilingual(
    '开启或关闭，都要先往您自己的手机发一个验证码，而您的账号还没有手机号。',
    'Changing this requires an SMS code, but your account has no phone number.',
  ),
  toAccount: bilingual('去登记手机号', 'Add your phone'),
  turnOn: bilingual('开启登录验证码', 'Turn sign-in codes on'),
  turnOff: bilingual('关闭登录验证码', 'Turn sign-in codes off'),
  proof: bilingual(
    '请输入发到您手机上的验证码。这样可以确定是您本人，短信也能送到。',
    'Enter the code sent to your phone. This confirms your identity and that SMS delivery works.',
  ),
  risk: bilingual(
    '开启以后，每台电脑和手机第一次登录都要验证码，现在这台也一样：请马上退出，再登录一次。短信欠费或者出故障时，没有这样登录过的就进不来。那时要请管服务器的人运行 yepiao admin sign-in-code，后面写上登录名，得到临时验证码。找不到这个人的，请先不要开启。',
    'Every device will need a code at its next sign-in, so sign out and back in here straight away. If SMS stops working, unverified devices are locked out until a server administrator runs yepiao admin sign-in-code LOGIN. If nobody can do that, leave codes off.',
  ),
  confirmOn: bilingual('确定开启', 'Turn on'),
  confirmOff: bilingual('确定关闭', 'Turn off'),
  turnedOn: bilingual(
    '已开启。请告诉各小区：下次登录要用到手机。',
    'Codes are on. Tell staff that they will need their phone the next time they sign in.',
  ),
  turnedOff: bilingual('已关闭。工作人员只凭密码就能登录。', 'Codes are off. Staff can sign in with just a password.'),
  help: bilingual(
    '有人收不到短信：在服务器上运行 yepiao admin sign-in-code 登录名。丢了手机：把 sign-in-code 换成 set-phone。大家都收不到：运行 yepiao admin second-factor off。用安装包装的，把 yepiao 换成 sudo yepiaoctl。',
    'If someone cannot receive a code, run yepiao admin sign-in-code LOGIN on the server. For a lost phone, use set-phone instead of sign-in-code. If nobody can receive codes, run yepiao admin second-factor off. If you installed the package, replace yepiao with sudo yepiaoctl.',
  ),
};
</script>

<template>
  <AskedPart v-slot="{ value }" :asked="state">
    <VerdictCard
      :icon="value.is_on ? ShieldCheck : ShieldAlert"
      :heading="t(value.is_on ? TEXTS.on : TEXTS.off)"
      :note="t(value.is_on ? TEXTS.onNote : TEXTS.offNote)"
      :is-warning="!value.is_on"
    >
      <button
        v-if="!value.obstacle && value.hasPhone"
        type="button"
        class="button"
        :class="{ main: !value.is_on }"
        @click="isSwitching = true"
      >
        {{ t(value.is_on ? TEXTS.turnOff : TEXTS.turnOn) }}
      </button>
    </VerdictCard>
    <p v-if="value.obstacle" class="panel" :class="value.is_on ? 'bad' : 'warn'">
      <b>{{ t(TEXTS.obstacle) }}</b>{{ t(value.obstacle) }}
    </p>
    <p v-else-if="!value.hasPhone" class="panel warn">
      {{ t(TEXTS.noPhone) }}
      <RouterLink class="small-button" :to="linkTo('account')">{{ t(TEXTS.toAccount) }}</RouterLink>
    </p>
    <p v-if="value.programs.length > 0" class="panel warn">{{ t(describeApiClients(value.programs)) }}</p>
    <FoldPart :title="t(TEXTS.details)">
      <p>{{ t(TEXTS.what) }}</p>
      <p v-if="value.accounts_without_phone > 0">{{ t(describePhones(value.accounts_without_phone)) }}</p>
      <p>{{ t(TEXTS.help) }}</p>
    </FoldPart>
    <FormDialog
      v-if="isSwitching"
      v-slot="{ wrong, problem }"
      :heading="t(value.is_on ? TEXTS.turnOff : TEXTS.turnOn)"
      :button="t(value.is_on ? TEXTS.confirmOff : TEXTS.confirmOn)"
      custom-problem
      :submit="() => setEnabled(!value.is_on)"
      @close="isSwitching = false"
    >
      <p v-if="!value.is_on" class="panel warn">{{ t(TEXTS.risk) }}</p>
      <p>{{ t(TEXTS.proof) }}</p>
      <FormProblem v-if="!wrong['code']" :problem="problem" />
      <SmsCodeField
        v-model="code"
        :label="t(CODE_LABEL)"
        :request="() => requestOwnCode()"
        at-once
        :wrong="wrong['code']"
      />
    </FormDialog>
  </AskedPart>
</template>
