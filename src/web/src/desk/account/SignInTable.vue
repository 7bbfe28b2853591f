<script setup lang="ts">
/** A table of sign-in events. */
import { said, type Said } from '../../audit/said.ts';
import type { RowOf } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import { moment } from '../calendar.ts';

type Entry = RowOf<'/api/v1/me/sign-ins'>;

defineProps<{ rows: readonly Entry[]; withLogin?: boolean }>();

const EVENTS: Readonly<Record<Entry['event'], Said>> = {
  password: said('用密码登录', 'Signed in with the password'),
  code: said('用密码和验证码（或备用码）登录', 'Signed in with password and code or recovery code'),
  known_browser: said('在验证过的浏览器上登录', 'Signed in on a known browser'),
  token: said('程序使用了令牌', 'API token used'),
  code_asked: said('密码输对了，还要验证码', 'Correct password, code required'),
  wrong_password: said('密码不对', 'Wrong password'),
  wrong_code: said('密码输对了，验证码不对', 'Correct password, wrong code'),
  revoked_token: said('程序用了作废或过期的令牌', 'Attempt with a revoked or expired API token'),
  locked: said('密码多次输错，暂停登录', 'Locked after too many wrong passwords'),
  reset_link: said('有人生成了重设密码的链接', 'Password reset link created'),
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
    ? found.map((name) => (name === 'MicroMessenger' ? say(T.weChat) : (NAMES[name] ?? name))).join(' · ')
    : client.slice(0, 30);
}

const T = {
  weChat: said('微信', 'WeChat'),
  table: said('登录记录', 'Sign-ins'),
  time: said('时间', 'When'),
  login: said('登录名', 'Login'),
  unknown: said('没有这个登录名', 'no such login'),
  event: said('经过', 'What happened'),
  current: said('这一次', 'this session'),
  origin: said('网络地址和设备', 'Network address and device'),
};
</script>

<template>
  <div class="scroll" role="region" tabindex="0" :aria-label="say(T.table)">
    <table class="list">
      <thead>
        <tr>
          <th scope="col">{{ say(T.time) }}</th>
          <th v-if="withLogin" scope="col">{{ say(T.login) }}</th>
          <th scope="col">{{ say(T.event) }}</th>
          <th scope="col">{{ say(T.origin) }}</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="entry in rows" :key="entry.id">
          <td>{{ say(moment(entry.at)) }}</td>
          <td v-if="withLogin">{{ entry.login ?? say(T.unknown) }}</td>
          <td>
            <span :class="{ 'tag warn': SUSPICIOUS_EVENTS.includes(entry.event) }">{{
              say(EVENTS[entry.event])
            }}</span>{{ ' ' }}
            <span v-if="entry.current" class="tag good">{{ say(T.current) }}</span>
          </td>
          <td>{{ entry.address }} <small>{{ describeClient(entry.client) }}</small></td>
        </tr>
      </tbody>
    </table>
  </div>
</template>
