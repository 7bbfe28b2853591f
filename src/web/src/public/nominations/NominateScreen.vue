<script setup lang="ts">
/** 自荐: an owner puts themselves forward, agrees to a recommendation, or comes back to a nomination. */
import { reactive } from 'vue';
import { keepDraft } from '../../base/draft.ts';
import { PHONE_WAYS } from '../../base/identity/identity.ts';
import OwnerGate from '../../base/identity/OwnerGate.vue';
import { useSession } from '../../base/identity/session.ts';
import { say } from '../../base/lang.ts';
import FindKept from '../parts/FindKept.vue';
import { useKept } from '../parts/kept.ts';
import type { Poll } from '../poll.ts';
import NomineePart from './NomineePart.vue';
import { W } from './words.ts';

const { poll, more } = defineProps<{ poll: Poll; more: string }>();
const kept = useKept('nominate', more);
const session = useSession(poll.community);
/** What the visitor has asked for. Being remembered is enough to look. */
const wish = reactive({ toLook: false, toAct: false });
keepDraft('nomination.wish', wish);

function act(): void {
  // A recommendation's link proves nothing: the staff have seen it.
  kept.value = undefined;
  wish.toAct = true;
}
</script>

<template>
  <NomineePart
    v-if="kept"
    :key="kept.secret"
    :poll="poll"
    :secret="kept.secret"
    :number="kept.number"
    may-act
    @act="act"
    @leave="kept = undefined"
  />
  <OwnerGate
    v-else-if="wish.toLook || wish.toAct || session.owner"
    v-slot="{ pass, name, hasCode, leave }"
    :community="poll.community"
    :needs="wish.toAct ? 'code' : 'remembered'"
    :ways="PHONE_WAYS"
    :advice="W.noCode"
  >
    <NomineePart
      :key="pass"
      :poll="poll"
      :secret="pass"
      :name="name"
      :may-act="hasCode"
      @act="act"
      @expired="leave('expired')"
      @leave="leave('other_owner')"
    />
  </OwnerGate>
  <template v-else>
    <p class="card">{{ say(poll.state === 'nominating' ? W.intro : W.closed) }}</p>
    <FindKept @found="kept = $event" />
    <div class="foot">
      <button type="button" class="button main" @click="wish.toLook = true">{{
        say(poll.state === 'nominating' ? W.begin : W.mine)
      }}</button>
    </div>
  </template>
</template>
