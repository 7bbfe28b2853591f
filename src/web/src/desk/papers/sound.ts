/** Plays one high tone for success and two low tones for an error, so that tellers need not watch the screen. */
let audio: AudioContext | undefined;

export function playVerdict(isSuccess: boolean): void {
  if (!('AudioContext' in window)) return;

  audio ??= new AudioContext();
  for (const start of isSuccess ? [0] : [0, 0.3]) {
    const tone = audio.createOscillator();
    const volume = audio.createGain();
    tone.frequency.value = isSuccess ? 880 : 330;
    volume.gain.value = 0.3;

    tone.connect(volume).connect(audio.destination);
    tone.start(audio.currentTime + start);
    tone.stop(audio.currentTime + start + (isSuccess ? 0.1 : 0.2));
  }
}
