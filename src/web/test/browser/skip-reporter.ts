import type { Reporter, TestCase, TestResult, TestStep } from '@playwright/test/reporter';

function printIfSkipped(titles: readonly string[], annotations: TestCase['annotations']): void {
  const skip = annotations.find(({ type }) => type === 'skip' || type === 'fixme');
  if (!skip) return;

  const name = titles.filter(Boolean).join(' › ').replaceAll(':', '');
  console.log(`SKIPPED ${name}: ${skip.description ?? 'no reason given'}`);
}

/** Prints each skipped test or step with its reason. tests/tools/web.sh collects these lines for its summary. */
export default class SkipReporter implements Reporter {
  onStepEnd(test: TestCase, _result: TestResult, step: TestStep): void {
    printIfSkipped([...test.titlePath(), step.title], step.annotations);
  }

  onTestEnd(test: TestCase): void {
    printIfSkipped(test.titlePath(), test.annotations);
  }
}
