// Builds and updates elements. Strings always become text nodes, so nothing that a broker sends is parsed as HTML.
// @ts-nocheck

const present = children => children.flat(Infinity).filter(child => child != null && child !== false);

/** Returns an element: h('p.soft', {title: 'optional attributes'}, 'text', child). False and null are left out. */
export function h(name, ...children) {
  const [tag, ...classes] = name.split('.');
  const element = document.createElement(tag);
  element.classList.add(...classes.filter(Boolean));
  const attributes = children[0]?.constructor === Object ? children.shift() : {};
  Object.entries(attributes).filter(([, value]) => value !== false).forEach(([key, value]) => set(element, key, value));
  element.append(...present(children));
  return element;
}

/** Changes only what differs, so that a button keeps the focus and is not replaced in the middle of a click. */
export function show(parent, ...children) {
  const wanted = present(children).map(child => child instanceof Node ? child : new Text(child));
  const existing = [...parent.childNodes];
  wanted.forEach((child, i) => existing[i] ? update(existing[i], child) : parent.append(child));
  existing.slice(wanted.length).forEach(child => child.remove());
}

function update(old, wanted) {
  if (old.isEqualNode(wanted)) {
    return;
  }
  if (old.nodeName !== wanted.nodeName || old instanceof Text) {
    old.replaceWith(wanted);
    return;
  }
  old.getAttributeNames().filter(name => !wanted.hasAttribute(name)).forEach(name => old.removeAttribute(name));
  wanted.getAttributeNames().forEach(name => set(old, name, wanted.getAttribute(name)));
  show(old, [...wanted.childNodes]);
}

function set(element, name, value) {
  if (name === 'style') {
    element.style.cssText = value;                 // the content security policy forbids the attribute
  } else {
    element.setAttribute(name, value);
  }
}
