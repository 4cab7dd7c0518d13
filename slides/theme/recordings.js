// Lets the presenter's keys step a recording: each step after the first is an empty fragment of its slide.
'use strict';

for (const recording of document.querySelectorAll('figure.recording:not(.challenge *)')) {
  const slider = /** @type {HTMLInputElement} */ (recording.querySelector('input'));
  recording.insertAdjacentHTML('beforeend', '<span class="fragment"></span>'.repeat(Number(slider.max)));

  new MutationObserver(() => {
    slider.valueAsNumber = recording.querySelectorAll('.fragment.visible').length;
    slider.dispatchEvent(new Event('input'));
  }).observe(recording, {subtree: true, attributeFilter: ['class']});
}
