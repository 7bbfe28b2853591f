/** Checks that the service could have accepted each response. */
import type { ConsultationEvidence } from './audit.ts';
import { nameFlat } from './count.ts';
import type { End, Line, Opening } from './list.ts';
import { isDirect } from './marks.ts';
import { indexScope } from './opening.ts';
import { isResponseOnTime } from './times.ts';

export function findImpossibleResponse({ opening, end, lines = [] }: ConsultationEvidence): Line | undefined {
  const isInScope = indexScope(opening);
  const salts = new Set<string>();

  for (const line of lines) {
    const isPossible =
      !salts.has(line.salt) &&
      line.area > 0 &&
      line.units.length > 0 &&
      line.units.every(isInScope) &&
      isResponseOnTime(line, opening, end) &&
      hasPossibleResponse(line, opening) &&
      hasPossibleSource(line, opening, end) &&
      hasPossibleProof(line) &&
      hasPossibleCorrection(line, lines);
    if (!isPossible) return line;
    salts.add(line.salt);
  }
  return undefined;
}

function hasPossibleResponse({ answers, comment, isWithdrawal }: Line, { purpose, questions }: Opening): boolean {
  const hasComment = comment !== undefined;
  if (isWithdrawal) return purpose !== 'comments' && answers.length === 0 && !hasComment;

  const hasChoice = answers.some((chosen) => chosen.length > 0);
  const fitsPurpose = {
    signed_vote: hasChoice,
    opinion: hasChoice || hasComment,
    comments: hasComment,
    petition: !hasComment,
  }[purpose];
  return (
    fitsPurpose &&
    answers.length === questions.length &&
    questions.every((shape, index) => isPossibleAnswer(answers[index] ?? [], shape))
  );
}

const isPossibleAnswer = (chosen: readonly number[], shape: Opening['questions'][number]): boolean =>
  (shape.allowsSeveral || chosen.length <= 1) &&
  chosen.every((option, index) => option < shape.options && option > (chosen[index - 1] ?? -1));

function hasPossibleSource(line: Line, { purpose }: Opening, { joined }: End): boolean {
  if (purpose === 'petition') return isDirect(line) && !line.sender && line.way !== 'mandate';

  const isByPhone = line.way === 'phone';
  // Releases that predate signing did not store the sender.
  const hasPossibleSender = line.sender
    ? isByPhone && line.holders.includes(line.sender.holder)
    : !isByPhone || line.number <= joined;
  return hasPossibleSender && isDirect(line) === isByPhone && !line.petition;
}

const isFromPaper = ({ way }: Line): boolean => way === 'paper' || way === 'mandate';

const hasPossibleProof = (line: Line): boolean =>
  (line.signature !== undefined) === (line.way === 'door') &&
  (line.agent !== undefined) === (line.way === 'mandate') &&
  (line.scan === undefined || isFromPaper(line));

function hasPossibleCorrection(line: Line, lines: readonly Line[]): boolean {
  if (line.corrects === undefined) return true;
  const mistyped = lines[line.corrects - 1];
  if (!mistyped) return false;

  const flats = new Set(line.units.map(nameFlat));
  const isSameVoter = mistyped.voter === line.voter || mistyped.units.some((unit) => flats.has(nameFlat(unit)));
  return mistyped.number < line.number && !isDirect(line) && isFromPaper(mistyped) && isSameVoter;
}
