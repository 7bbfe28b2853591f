<script setup lang="ts">
/** A table of sign-in events. */
import type { RowOf } from '../../base/query.ts';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import { moment } from '../calendar.ts';
import ListTable from '../parts/ListTable.vue';

type Entry = RowOf<'/api/v1/me/sign-ins'>;

defineProps<{ rows: readonly Entry[]; withLogin?: boolean }>();

const EVENTS: Readonly<Record<Entry['event'], Bilingual>> = {
  password: bilingual('用密码登录', 'Signed in with the password'),
  code: bilingual('用密码和验证码（或备用码）登录', 'Signed in with password and code or recovery code'),
  known_browser: bilingual('在验证过的浏览器上登录', 'Signed in on a known browser'),
  token: bilingual('程序使用了令牌', 'API token used'),
  code_asked: bilingual('密码输对了，还要验证码', 'Correct password, code required'),
  wrong_password: bilingual('密码不对', 'Wrong password'),
  wrong_code: bilingual('密码输对了，验证码不对', 'Correct password, wrong code'),
  revoked_token: bilingual('程序用了作废或过期的令牌', 'Attempt with a revoked or expired API token'),
  locked: bilingual('密码多次输错，暂停登录', 'Locked after too many wrong passwords'),
  reset_link: bilingual('有人生成了重设密码的链接', 'Password reset link created'),
};
const SUSPICIOUS_EVENTS: readonly Entry['event'][] = [
  'wrong_password',
  'wrong_code',
  'revoked_token',
  'locked',
  'reset_link',
];
/** The first match wins, because WeChat's user agent also contains Chrome, and Android's contains Linux. */
const APPS = [/MicroMessenger/, /Edg/, /Firefox/, /Chrome/, /Safari/];
const DEVICES = [/HarmonyOS|OpenHarmony/, /Android/, /iPhone/, /iPad/, /Windows/, /Macintosh/, /Linux/];
const NAMES: Readonly<Record<string, string>> = { Edg: 'Edge', Macintosh: 'Mac' };

function describeClient(client = ''): string {
  const found = [DEVICES, APPS].flatMap((kinds) => kinds.map((kind) => kind.exec(client)?.[0]).find(Boolean) ?? []);
  return found.length > 0
    ? found.map((name) => (name === 'MicroMessenger' ? t(TEXTS.weChat) : (NAMES[name] ?? name))).join(' · ')
    : client.slice(0, 30);
}

const TEXTS = {
  weChat: bilingual('微信', 'WeChat'),
  table: bilingual('登录记录', 'Sign-ins'),
  time: bilingual('时间', 'When'),
  login: bilingual('登录名', 'Login'),
  unknown: bilingual('没有这个登录名', 'no such login'),
  event: bilingual('经过', 'What happened'),
  current: bilingual('这一次', 'this session'),
  origin: bilingual('网络地址和设备', 'Network address and device'),
};
</script>

<template>
  <ListTable :headings="[TEXTS.time, withLogin && TEXTS.login, TEXTS.event, TEXTS.origin]" :label="TEXTS.table">
    <tr v-for="entry in rows" :key="entry.id">
      <td>{{ t(moment(entry.at)) }}</td>
      <td v-if="withLogin">{{ entry.login ?? t(TEXTS.unknown) }}</td>
      <td>
        <span :class="{ 'tag warn': SUSPICIOUS_EVENTS.includes(entry.event) }">{{ t(EVENTS[entry.event]) }}</span>{{ ' ' }}
        <span v-if="entry.current" class="tag good">{{ t(TEXTS.current) }}</span>
      </td>
      <td>{{ entry.address }} <small>{{ describeClient(entry.client) }}</small></td>
    </tr>
  </ListTable>
</template>
