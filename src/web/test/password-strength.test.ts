/** Tests which passwords the web app refuses. The examples are made up. */
import { expect, it } from 'vitest';
import { isWeak } from '../src/desk/entry/strength.ts';

const KNOWN = { login: 'zuzhang', name: '王小明', phone: '13804312345' };

it.each([
  'a123456789',
  'ａ１２３４５６７８９',
  'Aa123456789!',
  'Password@123',
  '1qaz2wsx3edc',
  'qq5201314520',
  'woaini7758521',
  '13804312345',
  '我的手机是 138 0431 2345 请记住',
  'wxm13904310002',
  '8391057264',
  '99010419490102050X',
  'Wxm@19850101',
  'wangxiaoming1985',
  'Zhangwei@123',
  '王小明19850101',
  'yeweihui2026',
  '一二三四五六七八九十',
  '密码密码密码密码密码',
])('%s is weak', (password) => expect(isWeak(password, KNOWN)).toBe(true));

it.each([
  '花好月圆 2026 人长久',
  '另一个很长很长的密码',
  '楼下的桂花九月才开呢',
  'correct horse battery staple',
  'louxia de guihua kai le',
  'k7Rp-92xd-Lm',
])('%s is accepted', (password) => expect(isWeak(password, KNOWN)).toBe(false));
