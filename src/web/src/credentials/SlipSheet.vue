<script setup lang="ts">
/**
 * Renders the same slips as crates/server/src/render/print/slips.rs. The stub's QR code holds only the serial number, and
 * is scanned to record delivery.
 */
import { computed } from 'vue';
import { groupedSerial } from '../base/figures.ts';
import SheetHead from '../base/parts/SheetHead.vue';
import QrCode from '../base/QrCode.vue';
import { linkOf, type Destination, type Slip } from '../participants/registrar.ts';
import { hostOf } from './session.ts';
import { formatFlat } from './stairs.ts';

const { heading, contact, boxes } = defineProps<{
  destination: Destination;
  slips: readonly Slip[];
  heading: string;
  from: string;
  until: string;
  contact: string;
  boxes: string;
  /** Whether each slip fills a whole page instead of a quarter. */
  isWhole: boolean;
}>();
const help = computed(() => `${contact ? `请找 ${contact}` : '请联系工作人员'}。${boxes && `投票箱：${boxes}。`}`);
/** Longer texts are printed smaller, so that four slips still fill a sheet. */
const long = computed(() => heading.length > 24 || help.value.length > 70);
const BLANKS = ['签收人', '与业主关系', '日期'];
const STEPS = [
  {
    drawing:
      'M24 26h62v88H24zM34 39h42M34 48h26M41 68h10v10H41zM59 68h10v10H59zM41 86h10v10H41zM60 87h8v8M76 66l30-16M76 97l30-2M120 14h48q10 0 10 10v92q0 10-10 10h-48q-10 0-10-10V24q0-10 10-10zM136 22h16M130 57h10v10h-10zM148 57h10v10h-10zM130 75h10v10h-10zM149 76h8v8M121 58V48h10M157 48h10v10M167 84v10h-10M131 94h-10V84',
    title: '扫二维码',
    text: '打开微信“扫一扫”，对准右上方的码。',
  },
  {
    drawing:
      'M38 14h48q10 0 10 10v92q0 10-10 10H38q-10 0-10-10V24q0-10 10-10zM54 22h16M40 46h44M40 55h26M38 68h9v13h-9zM51 68h9v13h-9zM64 68h9v13h-9zM77 68h9v13h-9zM38 100h48v14H38zM112 46h72v48h-72zM126 64a7 7 0 1 0 14 0a7 7 0 1 0-14 0M121 86q12-20 24 0M153 60h22M153 70h22M153 80h14',
    title: '核对身份',
    text: '看清是自己家，再按手机上的提示做。',
  },
  {
    drawing:
      'M50 14h48q10 0 10 10v92q0 10-10 10H50q-10 0-10-10V24q0-10 10-10zM66 22h16M51 36h12v12H51zM54 42l3 3 8-11M71 42h26M51 55h12v12H51zM71 61h26M51 74h12v12H51zM54 80l3 3 8-11M71 80h26M50 100h48v14H50zM126 70a22 22 0 1 0 44 0a22 22 0 1 0-44 0M138 70l7 8 14-15',
    title: '选好，投出',
    text: '核对一遍再投出，看到回执就好了。',
  },
];
</script>

<template>
  <template v-for="slip in slips" :key="slip.voter">
    <article v-if="isWhole" class="whole" :class="{ long }" lang="zh-CN">
      <SheetHead :issuer="heading" />
      <h2>投票通知单</h2>
      <div class="address">
        <div>
          <p class="to">{{ formatFlat(slip) }}</p>
          <p><b>只给本户使用</b>，请不要拍照转发。</p>
          <p>业主&emsp;<b>{{ slip.name }}</b></p>
          <p v-if="from">开始&emsp;<b>{{ from }}</b></p>
          <p>截止&emsp;<b>{{ until }}</b></p>
        </div>
        <div class="link">
          <QrCode :text="linkOf(destination, slip)" label="投票二维码" />
          <h3>用微信扫这里投票</h3>
          <p>{{ hostOf(destination) }}</p>
          <p>编号 <span class="serial">{{ groupedSerial(slip.serial) }}</span></p>
        </div>
      </div>
      <div class="drawings">
        <div v-for="({ drawing, title, text }, index) in STEPS" :key="title">
          <svg viewBox="0 0 200 140" aria-hidden="true"><path :d="drawing" /></svg>
          <h3>{{ index + 1 }}. {{ title }}</h3>
          <p>{{ text }}</p>
        </div>
      </div>
      <div class="on-paper">
        <h3>不会用手机？纸质选票一样有效</h3>
        <p>{{ help }}</p>
        <p>这张通知单丢了，可以补领。</p>
      </div>
      <p class="privacy">个人信息保护：您的信息怎样使用、保存多久，见 {{ hostOf(destination) }}/privacy</p>
      <p class="tear">✂ 签收后沿虚线撕下，由送达人带回</p>
      <div class="stub">
        <p><b>送达存根&emsp;{{ formatFlat(slip) }}</b>&emsp;编号 {{ groupedSerial(slip.serial) }}</p>
        <div><QrCode :text="groupedSerial(slip.serial)" label="编号的二维码" />只用于登记送达</div>
        <p v-for="label in BLANKS" :key="label" class="blank">{{ label }}</p>
      </div>
    </article>
    <article v-else class="slip" :class="{ long }" lang="zh-CN">
      <div class="link">
        <QrCode :text="linkOf(destination, slip)" label="投票二维码" />
        <p>{{ hostOf(destination) }}</p>
        <p>
          {{ '编号' }}<br />
          <span class="serial">{{ groupedSerial(slip.serial) }}</span>
        </p>
        <p class="privacy">个人信息保护<br />{{ hostOf(destination) }}/privacy</p>
      </div>
      <div class="text">
        <SheetHead class="brief" :issuer="heading" />
        <p class="to">投票通知单&emsp;{{ formatFlat(slip) }}&emsp;{{ slip.name }}</p>
        <p>用手机扫码投票，<template v-if="from"><b>{{ from }}</b> 开始，</template>到 <b>{{ until }}</b> 为止。</p>
        <p>这张投票通知单只给本户，请不要转给别人。</p>
        <p>
          {{ '不会用手机？可以要纸质选票。' }}<br />{{ help }}
        </p>
      </div>
      <div class="stub">
        <b>存根</b>&emsp;签字后撕下<br />
        <b>{{ formatFlat(slip) }}</b>
        <QrCode :text="groupedSerial(slip.serial)" label="编号的二维码" />{{ groupedSerial(slip.serial) }}
        <p v-for="label in BLANKS" :key="label" class="blank">{{ label }}</p>
      </div>
    </article>
  </template>
</template>
