/** What an owner does on their phone. */
import { By, Key } from 'selenium-webdriver';
import type { Visitor } from './visitor.ts';

async function identify(visitor: Visitor, flat: string, name: string): Promise<void> {
  // The fields start with the owner of this tab's previous form.
  for (const label of ['房号', '姓名']) {
    await (await visitor.findField(label)).sendKeys(Key.chord(Key.CONTROL, 'a'), Key.BACK_SPACE);
  }

  const field = await visitor.findField('房号');
  await field.sendKeys(flat, Key.ESCAPE);
  await visitor.fill('姓名', name);
}

/** Presses the step's main button, and waits for the next heading. */
async function goOnTo(visitor: Visitor, heading: string): Promise<void> {
  await visitor.click(await visitor.find('.foot .button.main'));
  await visitor.find('h1', heading);
}

/** Chooses a photo, and reloads the page as a phone does after using its camera. */
async function addPhoto(visitor: Visitor): Promise<void> {
  await visitor.uploadPhoto();
  await visitor.find('main img');
  await visitor.driver.navigate().refresh();
  await visitor.find('main img');
}

/** Registers with a photo of the ID card, starting on 业主登记. */
export async function register(visitor: Visitor, flat: string, name: string): Promise<void> {
  await goOnTo(visitor, '您是哪一户');
  await identify(visitor, flat, name);
  await visitor.fill('电话', '+852 0000 0000');
  await goOnTo(visitor, '请在纸上抄下');
  await addPhoto(visitor);
  await visitor.press('我同意用这张照片');
  await goOnTo(visitor, '登记收到了');
}

/** Sends a nomination form with a photo, starting on the poll's front page. */
export async function nominate(visitor: Visitor, flat: string, name: string): Promise<void> {
  await visitor.press('我要报名');
  await identify(visitor, flat, name);
  await goOnTo(visitor, '您是否有这些情况');

  const denials = await visitor.driver.findElements(By.xpath('//label[normalize-space()="否"]'));
  for (const denial of denials) await visitor.click(denial);
  await goOnTo(visitor, '您的基本情况');

  await visitor.press('女');
  await visitor.fill('出生年份', '１９５８');
  await visitor.fill('出生月份', '5月');
  await goOnTo(visitor, '向邻居介绍自己');
  await visitor.fill('简历', '在小区住了二十年，做过会计。');
  await goOnTo(visitor, '让邻居认出您');
  await addPhoto(visitor);

  await visitor.driver.navigate().back();
  await visitor.find('h1', '向邻居介绍自己');
  await goOnTo(visitor, '让邻居认出您');
  await goOnTo(visitor, '这样公开');
  await visitor.find('.nominee', '做过会计');
  await visitor.shoot('preview');

  await visitor.press('我同意公开');
  await goOnTo(visitor, '请核对');
  await visitor.press('我承诺');
  await goOnTo(visitor, '还要见个面');

  await visitor.press('修改或退出');
  await visitor.find('main', '照片已经收到');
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
