/** What stood before the voting: opening, rule set, roll, package, trustees. */
import { hex } from '../../crypto/bytes.ts';
import { digest } from '../../crypto/hash.ts';
import type { Audited } from '../archive/audit.ts';
import { MAX_LOGARITHM } from '../election/dlog.ts';
import { attempt } from '../faults.ts';
import type { DigestText } from '../json.ts';
import { equals, isWithin, plus, ZERO, type Weight } from '../outcome/weight.ts';
import { nth, said, type Said } from '../said.ts';
import { covers } from './agenda.ts';
import type { Setup, Sides, Work } from './audit.ts';
import { AREA, OPENING, PACKAGE, PEOPLE, ROLL, RULES } from './files.ts';
import { cosignerKeys, extensionFault, logKey, openingFaults, readOpening } from './opening.ts';
import { hasElection, householdsFault, packageFaults, readPackage } from './package.ts';
import { frozenTotals, householdsOf, readRoll, type MaskedRoll, type Unit } from './roll.ts';
import { readRules } from './rules.ts';

/** Reads the four files; each by itself. */
export function readSetup(work: Work): Setup {
  const bytes = work.files.get(RULES);
  const rules = bytes && readRules(bytes);
  for (const fault of rules?.faults ?? []) work.fail('rules', RULES, fault);
  const roll = work.parse('roll', ROLL, readRoll);
  const opening = work.parse('opening', OPENING, readOpening);
  return { opening, rules: rules?.rules, package: work.take('package', PACKAGE, readPackage), roll };
}

/** The opening against everything it names, and the roll, the package and the trustees beside it. */
export function checkOpening(work: Work, setup: Setup, [{ facts: people }, { facts: area }]: Sides): void {
  checkThreshold(work, PEOPLE, people);
  const isFull = work.edition === 'full';
  if (isFull) checkThreshold(work, AREA, area);
  const { opening, rules, roll } = setup;
  if (roll) checkRoll(work, roll, setup);
  const { election } = people;
  if (!opening || !election) return;
  if (setup.package && rules) {
    work.trays.examine('package', setup.package.items.length);
    const own = work.digests.get(RULES) as DigestText;
    for (const fault of packageFaults(setup.package, opening, rules, own, election.parameters)) {
      work.fail('package', PACKAGE, fault);
    }
    if (setup.package.version >= 3 && !work.hasEditions) {
      work.fail('package', PACKAGE, said('version：这种格式的档案不能有版本 3 的公告', 'version: 3 is not allowed in a record of this format'));
    }
    const small = roll && householdsFault(setup.package, rules, householdsOf(roll));
    if (small) work.fail('package', PACKAGE, small);
    const extension = extensionFault(opening, rules, hasElection(setup.package));
    if (extension) work.fail('opening', OPENING, extension);
  }
  work.trays.examine('opening', 1);
  if (rules) work.trays.examine('rules', 1);
  // What is not there is told where it is missing.
  const digestOf = (file: string, opened: DigestText): DigestText => work.digests.get(file) ?? opened;
  const listed = area.credentials.entries.map(({ weight }) => weight);
  const faults = openingFaults(opening, {
    election: election.parameters,
    trustees: hex(digest(people.setup.trustees)),
    rules: digestOf(RULES, opening.rules),
    package: digestOf(PACKAGE, opening.package),
    maskedRoll: digestOf(ROLL, opening.maskedRoll),
    areas: roll ? roll.voters.map((voter) => (isFull ? BigInt(voter.area) : 1n)) : listed,
    people: { list: people.credentials, digest: hex(digest(people.setup.credentials)) },
    area: { list: area.credentials, digest: isFull ? hex(digest(area.setup.credentials)) : opening.credentials.area },
  });
  for (const { check, file, said: what } of faults) work.fail(check, file, what);
  // Refused before anybody votes: a greater sum could never be opened.
  const total = area.credentials.totalWeight;
  if (total > MAX_LOGARITHM) {
    work.fail(
      'opening',
      AREA,
      said(
        `面积合计 ${total}（0.01 平方米），超过了能计票的上限`,
        `the total area is ${total} units of 0.01 m², which is too large to count`,
      ),
    );
  }
  for (const keys of [attempt(() => logKey(opening)), attempt(() => cosignerKeys(opening))]) {
    if (keys.fault) work.fail('opening', OPENING, said('钥匙的名称是空的，或有空格、加号', keys.fault.en));
  }
}

/** Of every joint key more than half of the members must be needed, and no two trustees have one key. */
function checkThreshold(work: Work, file: string, { trustees }: Audited['facts']): void {
  work.trays.examine('threshold', trustees.groups.length);
  trustees.groups.forEach((group, index) => {
    if (group.kind === 'single') return;
    const { size, threshold } = group;
    const [zh, en] = [`第 ${index + 1} 把联合钥匙：`, `trustees[${index + 1}]: `];
    const other = (reason: string): Said => said(`${zh}人数不对（程序原话：${reason}）`, en + reason);
    const fault =
      size > 255
        ? other('a joint key has at most 255 members')
        : threshold >= size
          ? other('the threshold must be below the number of members')
          : threshold * 2 <= size
            ? said(
                `${zh}需要的人数没有超过一半，两组人可以各自解密`,
                `${en}the threshold must be more than half the number of members`,
              )
            : undefined;
    if (fault) work.fail('threshold', file, fault);
  });
  const first = new Map<string, number>();
  trustees.owners.forEach(({ key, keyText }, index) => {
    if (!key) return;
    const known = first.get(keyText);
    if (known === undefined) first.set(keyText, index + 1);
    else {
      work.fail(
        'threshold',
        file,
        said(
          `保管人 ${index + 1} 的公钥与保管人 ${known} 的相同`,
          `trustee ${index + 1} has the same key as trustee ${known}`,
        ),
      );
    }
  });
}

/** The masked roll by itself, by the rule set and by the extent. */
function checkRoll(work: Work, { totals, voters }: MaskedRoll, { rules, package: announced }: Setup): void {
  work.trays.examine('roll', voters.length);
  const addresses = new Set<string>();
  let [sum, listed, homes]: (Weight | undefined)[] = [ZERO, ZERO, ZERO];
  voters.forEach(({ number, area, units }, at) => {
    const fail = (zh: string, en: string): void => {
      work.fail('roll', ROLL, said(`名册第 ${nth(at)} 位：${zh}`, `voters[${at}]: ${en}`));
    };
    const areaOf = (own: readonly Unit[]): bigint => own.reduce((total, one) => total + BigInt(one.area), 0n);
    if (areaOf(units.filter((one) => one.counts)) !== BigInt(area) || number !== at + 1) {
      fail('序号不对，或面积不是所列房屋之和', 'the number or area does not match the listed units');
    }
    // Who has nothing that counts would be a voter without a home: people are half of every majority (民法典 278).
    const byRule = (one: Unit): boolean => !rules || (rules.parkingAsArea || one.use !== 'parking') === one.counts;
    if (!units.some((one) => one.counts) || !units.every((one) => one.area > 0 && byRule(one))) {
      fail(
        '没有计入的房屋，或房屋是否计入与规则不同',
        'the voter has no counted unit, or a unit is not counted according to the rules',
      );
    }
    const twice = units.filter((one) => {
      const known = addresses.has(one.address);
      addresses.add(one.address);
      return known;
    });
    if (twice.length > 0) fail('有一套房屋在名册上已经出现过', 'a unit appears on the roll more than once');
    const outside = units.findIndex(({ part }) => !covers(announced?.extent ?? [], part));
    if (outside >= 0) {
      const en = `voters[${at}].units[${outside}]: the unit is outside the announced scope`;
      work.fail('roll', ROLL, said(`名册第 ${nth(at)} 位：有一套房屋不在公告的表决范围内`, en));
    }
    const all = (own: readonly Unit[]): Weight => ({ people: areaOf(own) > 0n ? 1n : 0n, area: areaOf(own) });
    sum = sum && plus(sum, { people: 1n, area: BigInt(area) });
    listed = listed && plus(listed, all(units));
    homes = homes && plus(homes, all(units.filter((one) => one.use !== 'parking')));
  });
  const byRule = !rules || rules.parkingAsArea === totals.parkingCounts;
  // Where parking does not count, those who own nothing else are in no list: the total with it may only be greater.
  const beside = totals.parkingCounts
    ? equals(homes, totals.withoutParking)
    : listed !== undefined && isWithin(listed, totals.withParking);
  if (!equals(sum, frozenTotals(totals)) || !byRule || !beside) {
    work.fail('roll', ROLL, said('合计与各户之和不符，或车位的算法与规则不同', 'totals: do not match the sums over all voters'));
  }
}
