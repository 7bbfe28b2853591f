<script setup lang="ts">
/** Draws the photo that the owner is to take, with their own name and code. */
import { bilingual, chineseOnly, t } from '../../i18n/index.ts';
import { groupCode, NOTE_WORDS } from './words.ts';

defineProps<{ name: string; code: string }>();

const LABEL = bilingual(
  '示例：手写的纸条压住身份证的头像，姓名和号码露在外面',
  'Example: the note covers the portrait on the ID card, and leaves the name and number visible',
);
const CARD_LABELS = [
  { text: chineseOnly('姓名'), y: 60 },
  { text: chineseOnly('性别'), y: 81 },
  { text: chineseOnly('出生'), y: 101 },
  { text: chineseOnly('住址'), y: 121 },
  { text: chineseOnly('公民身份号码'), y: 163 },
];
/** A longer name is squeezed to fit. */
const MAX_NAME_LENGTH = 3;
</script>

<template>
  <svg class="register-shot" viewBox="0 5 328 190" role="img" :aria-label="t(LABEL)">
    <g lang="zh-CN" aria-hidden="true">
      <path d="M0 0h328v200H0z" fill="#e3f1ee" />
      <g transform="rotate(-2 130 105)">
        <rect x="15.5" y="36" width="228" height="144" rx="9" opacity=".14" />
        <rect x="14" y="33" width="228" height="144" rx="9" fill="#f3f6f8" />
        <path
          d="M14 92q50-34 100 0t128-6M14 104q50-34 100 0t128-6M14 116q50-34 100 0t128-6"
          fill="none"
          stroke="#dfe9f0"
        />
        <text
          v-for="{ text, y } in CARD_LABELS"
          :key="y"
          transform="scale(.5)"
          x="52"
          :y="2 * y"
          font-size="16"
          fill="#3a7390"
        >
          {{ text }}
        </text>
        <text
          x="50"
          y="62"
          font-size="16"
          fill="#1f2328"
          :textLength="name.length > 2 * MAX_NAME_LENGTH ? 100 : undefined"
          lengthAdjust="spacingAndGlyphs"
        >
          {{ name }}
        </text>
        <path
          d="M52 78h10M80 78h22M52 98h70M52 118h88M52 131h52"
          stroke="#b8c0c8"
          stroke-width="4"
          stroke-linecap="round"
        />
        <text transform="scale(.7)" x="116" y="234" font-size="16" textLength="210" fill="#1f2328">990000198006002846</text>
      </g>
      <g class="register-hand" transform="rotate(4 236 80)" fill="#1d3c8f">
        <path d="M165 21h150v122H165z" fill="#000" opacity=".14" />
        <path d="M163 18h150v122H163z" fill="#fffdf2" />
        <text x="183" y="53" font-size="26" rotate="-3 2 -2 3">{{ NOTE_WORDS }}</text>
        <text x="178" y="89" font-size="29" rotate="4 -2 3 0 5 -3 2">{{ groupCode(code) }}</text>
        <text
          x="295"
          y="122"
          font-size="25"
          text-anchor="end"
          rotate="7 2 9"
          :textLength="name.length > MAX_NAME_LENGTH ? 110 : undefined"
          lengthAdjust="spacingAndGlyphs"
        >
          {{ name }}
        </text>
        <path d="M207 130q42 2 88-4" fill="none" stroke="#1d3c8f" stroke-width="1.3" stroke-linecap="round" />
      </g>
    </g>
  </svg>
</template>
