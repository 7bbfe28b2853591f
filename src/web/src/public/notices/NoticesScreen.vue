<script setup lang="ts">
/** The frozen notices; one of them, if its digest stands in the address. */
import { json } from '../../base/api.ts';
import { say } from '../../base/lang.ts';
import { query, type Page, type RowOf } from '../../base/asked.ts';
import { day } from '../../base/figures.ts';
import GoRow from '../../base/parts/GoRow.vue';
import MoreRows from '../../base/parts/MoreRows.vue';
import { linkTo } from '../place.ts';
import { path, type Poll } from '../poll.ts';
import OneNotice from './OneNotice.vue';
import { nameKind, W } from './words.ts';

const { more } = defineProps<{ poll?: Poll; more: string }>();
type Row = RowOf<'/api/v1/public/polls/{poll}/notices'>;
const page = (cursor: string | undefined): Promise<Page<Row>> => json(path(`notices${query({ cursor })}`));

/** What kind of notice it is, unless its title says so. */
function kindOf({ kind, title, delivery }: Row): string {
  const name = say(nameKind(kind, delivery));
  return title.includes(name) ? '' : `${name} ·`;
}

function isReissued(row: Row, rows: readonly Row[]): boolean {
  const lists = rows.filter(({ kind }) => kind === 'candidates');
  return lists.slice(0, -1).some(({ id }) => id === row.id);
}
</script>

<template>
  <OneNotice v-if="more" :digest="more" :poll="poll" />
  <template v-else>
    <p class="small soft">{{ say(W.intro) }} {{ say(W.chinese) }}</p>
    <MoreRows :page="page">
      <template #default="{ rows }">
        <div class="card lines notices">
          <GoRow v-for="row in rows" :key="row.digest ?? row.title" :href="linkTo('notices', row.digest)">
            <span class="grow">
              <b lang="zh-CN">{{ row.title }}</b>
              <span v-if="isReissued(row, rows)" class="soft below"><b class="is-warn">{{ say(W.reissued) }}</b></span>
              <span class="soft below">{{ kindOf(row) }} <span v-if="row.frozen_at" class="keep">{{ say(day(row.frozen_at)) }}</span></span>
            </span>
          </GoRow>
        </div>
      </template>
      <template #none><p class="card">{{ say(W.none) }}</p></template>
    </MoreRows>
  </template>
</template>
