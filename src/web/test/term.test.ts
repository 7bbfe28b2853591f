import { expect, it } from 'vitest';
import { splitNames } from '../src/desk/term/term.ts';

it('names are split at common list separators', () => {
  expect(splitNames('张三、李四，王小明\n赵　六\t欧阳春 孙七 ;')).toEqual([
    '张三',
    '李四',
    '王小明',
    '赵六',
    '欧阳春',
    '孙七',
  ]);
  expect(splitNames('张 三  李 四\nAnna Lee, 王芳（3栋）')).toEqual(['张三', '李四', 'Anna Lee', '王芳（3栋）']);
});
