/** Whether a canvasser may promise a reminder by SMS. The answer is stored, because the page also opens offline. */
import { ref, watchEffect } from 'vue';
import { sendsNotices, service } from '../base/service.ts';

const KEY = 'yepiao.doors.no-reminders';

export const offersReminders = ref(true);

watchEffect(() => {
  offersReminders.value = sendsNotices();

  try {
    if (!service.sms) offersReminders.value = localStorage.getItem(KEY) === null;
    else if (sendsNotices()) localStorage.removeItem(KEY);
    else localStorage.setItem(KEY, '1');
  } catch {
    // Storage is blocked, so only the service's answer counts.
  }
});
