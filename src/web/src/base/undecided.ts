import { said } from '../audit/said.ts';

/**
 * The tag of a poll that left every question open (`decided_nothing`). Its state's own word, such as 生效, would read
 * as a success.
 */
export const DECIDED_NOTHING = said('没有形成决定', 'Nothing decided');
