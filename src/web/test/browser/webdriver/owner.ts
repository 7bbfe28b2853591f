/** What an owner does on their phone. */
import { By, Key } from 'selenium-webdriver';
import type { Visitor } from './visitor.ts';

async function identify(visitor: Visitor, flat: string, name: string): Promise<void> {
  const field = await visitor.findField('房号');
  await field.sendKeys(flat, Key.ESCAPE);
  await visitor.fill('您的姓名', name);
}

/** Registers with a photo of the deed, starting on 业主登记. */
export async function register(visitor: Visitor, flat: string, name: string): Promise<void> {
  await identify(visitor, flat, name);
  await visitor.fill('手机号', '13904317788');
  await visitor.press('不动产权证书');
  await visitor.click(await visitor.find('button.main', '登记'));

  await visitor.find('h2, h3', '回执');
  await visitor.uploadPhoto();
  await visitor.find('button', '删除');
}

/** Sends a nomination form with a photo, starting on the poll's front page. */
export async function nominate(visitor: Visitor, flat: string, name: string): Promise<void> {
  await visitor.press('我要报名');
  await identify(visitor, flat, name);
  await visitor.press('女');
  await visitor.fill('出生年份', '1958');
  await visitor.fill('出生月份', '5');
  await visitor.fill('简历', '在小区住了二十年，做过会计。');

  const denials = await visitor.driver.findElements(By.xpath('//label[normalize-space()="否"]'));
  for (const denial of denials) await visitor.click(denial);
  await visitor.press('我承诺');
  await visitor.press('我同意公开');
  await visitor.press('提交报名表');

  await visitor.find('main', '最后一步：照片');
  await visitor.uploadPhoto();
  await visitor.press('完成报名');
  await visitor.find('h2, h3', '回执');
}

/** Votes for one candidate and answers each proposal, starting on the first screen of a slip. */
export async function vote(
  visitor: Visitor,
  readSmsCode: () => Promise<string>,
  candidate: string,
  answers: string[],
): Promise<void> {
  const proceed = async (): Promise<void> => visitor.click(await visitor.find('.button.main'));

  await visitor.find('h1', '这是您家的选票');
  await proceed();
  await visitor.find('main', '验证码已发到');
  await visitor.fill('验证码', await readSmsCode());
  await proceed();

  await visitor.press(candidate);
  await visitor.shoot('candidates');
  await proceed();
  await visitor.press('就选这些');

  for (const [index, answer] of answers.entries()) {
    await visitor.find('.step', String(index + 2));
    await visitor.press(answer);
    await proceed();
  }

  await visitor.press('投出选票');
  await visitor.find('h1', '已投票');
}
