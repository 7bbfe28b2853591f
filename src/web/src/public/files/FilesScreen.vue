<script setup lang="ts">
/** Everything that is public as a file, and what it is for. */
import { Download, Wrench } from 'lucide';
import { ref } from 'vue';
import { said, type Said } from '../../audit/said.ts';
import { deadline } from '../../base/figures.ts';
import { say } from '../../base/lang.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import FoldPart from '../../base/parts/FoldPart.vue';
import { pollId } from '../place.ts';
import { address, type Poll } from '../poll.ts';
import { beganVoting, reached } from '../states.ts';
import OwnerDownload from './OwnerDownload.vue';
import TimeStamps from './TimeStamps.vue';

const { poll } = defineProps<{ poll: Poll }>();

interface Offered {
  readonly name: string;
  readonly at: string;
  readonly what: Said;
}
const file = (name: string, zh: string, en: string, at = name): Offered => ({ name, at, what: said(zh, en) });

const isPublic = (): boolean => poll.record_access === 'public';
const hasRecord = (): boolean => isPublic() && reached(poll, 'closed');
/** The package goes with the candidates' details, and every candidate has a building until then. */
const hasPackage = (): boolean => poll.items.every((item) => item.type !== 'committee' || item.candidates.every(({ building }) => building));

/** What an owner may want to keep. */
const kept = (): readonly Offered[] => [
  ...(hasRecord() ? [file('record.zip', '选举档案：核对结果用的文件', 'The record: the files for verifying the result', 'record')] : []),
  ...(reached(poll, 'published') ? [file('certificate.jws', '签名的结果证书', 'The signed certificate of the result')] : []),
];

/** What only programs read. */
const technical = (): readonly Offered[] => [
  ...(hasRecord()
    ? [file('people.bel', '按人数的选票档案', 'Ballot archive by number of owners (belenios-tool format)')]
    : []),
  ...(hasPackage() ? [file('package.json', '公告的表决内容', 'The announced agenda')] : []),
  file('rules.toml', '表决规则原文', 'Voting rules'),
  ...(beganVoting(poll)
    ? [
        file('opening.json', '投票开始时锁定的内容', 'The data frozen when voting opened', 'opening/opening.json'),
        file('election.json', '选票的格式和加密公钥', 'Ballot format and public key', 'opening/election.json'),
        file('trustees.json', '钥匙保管人的公钥', 'Trustees’ public keys', 'opening/trustees.json'),
        ...(isPublic() ? [file('people.json', '每张选票算 1 人', 'Ballot weights by number of owners', 'opening/people.json')] : []),
        file('checkpoint.txt', '公开记录现在的防改码', 'The current checkpoint', 'log/checkpoint'),
      ]
    : []),
];
const INTRO = said('这些文件供核对表决使用，谁都可以下载。里面没有投票人的全名。', 'Anyone can download these files to verify the poll. They do not contain voters’ full names.');
const RESTRICTED = said('选举档案的公开期已满。为保护业主的信息，现在只给本小区的业主和工作人员。', 'The record is no longer public. To protect the owners’ data, it is now for this community’s owners and staff only.');
const ERASED = said('保存期限已满，选举档案已经删除。下面的文件仍然公开。', 'The retention period is over and the record has been erased. The files below stay public.');
const publicUntil = ({ zh, en }: Said): Said => said(`选举档案公开到 ${zh}，以后只给本小区的业主和工作人员。`, `The record is public until ${en}; afterwards it is for this community’s owners and staff.`);
const TECHNICAL = said('给技术人员的文件', 'Technical files');
const AS_OWNER = said('业主下载选举档案', 'Download the record (owners)');
const isDownloading = ref(false);
const VERIFY = said('在浏览器里核对选举档案', 'Check the record in the browser');
</script>

<template>
  <OwnerDownload v-if="isDownloading" :community="poll.community" />
  <template v-else>
    <p v-if="isPublic()">{{ say(INTRO) }}</p>
    <p v-else-if="beganVoting(poll)" class="panel">{{ say(poll.record_access === 'erased' ? ERASED : RESTRICTED) }}</p>
    <p v-if="hasRecord() && poll.record_public_until" class="soft">{{ say(publicUntil(deadline(poll.record_public_until))) }}</p>
    <button v-if="poll.record_access === 'restricted' && beganVoting(poll)" type="button" class="button main" @click="isDownloading = true">{{ say(AS_OWNER) }}</button>
    <div v-if="kept().length > 0" class="card lines">
      <a v-for="own in kept()" :key="own.name" class="go" :href="address(own.at)" :download="own.name"><AppIcon :icon="Download" /><span class="grow">{{ say(own.what) }}</span></a>
    </div>
    <TimeStamps v-if="beganVoting(poll)" />
    <FoldPart :title="say(TECHNICAL)" :icon="Wrench">
      <a v-for="own in technical()" :key="own.name" class="go" :href="address(own.at)" :download="own.name">
        <AppIcon :icon="Download" /><span class="grow">{{ say(own.what) }}<code class="soft below">{{ own.name }}</code></span>
      </a>
    </FoldPart>
    <div v-if="hasRecord()" class="foot"><a class="button main" :href="`/verify?poll=${encodeURIComponent(pollId)}`">{{ say(VERIFY) }}</a></div>
  </template>
</template>
