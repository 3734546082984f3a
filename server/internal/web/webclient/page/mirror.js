// Shows the client's accessibility tree as transparent HTML elements over the canvas, and leaves the browser its own keys.
// Package client/internal/ui/kit/a11y builds the tree and documents its fields.
"use strict";
(function () {
  var root = document.getElementById("mirror");
  var liveRegion = document.getElementById("announcements");
  var ring = document.getElementById("focus-ring");
  var tags = { text: "p", button: "button", textbox: "input", password: "input", keypad: "input", dialog: "div", page: "section", application: "div" };
  var elements = new Map(); // by node ID
  var client = null; // focus, press and flush; each takes a node ID
  var focusID = 0; // the node that has the focus; for a text field, the focus is really in the shared input element
  var rendering = false;
  var announcementMillis = 15000, announcementTimer = 0;

  function isSharedInput(element) {
    return element.id === "keyboard" || element.id === "keyboard-lines" || element.id === "keyboard-editor";
  }

  function isInMirror(target) {
    return target instanceof Node && root.contains(target);
  }

  function setAttribute(element, name, value) {
    if (value === undefined || value === "") element.removeAttribute(name);
    else if (element.getAttribute(name) !== String(value)) element.setAttribute(name, value);
  }

  function createElement(node) {
    var element = document.createElement(node.role === "heading" ? "h" + node.level : tags[node.role]);
    if (node.role === "dialog" || node.role === "application") element.setAttribute("role", node.role);
    if (node.role === "password" || node.role === "keypad") element.type = "password";
    if (element.tagName === "INPUT") {
      element.autocomplete = "off";
      element.inputMode = "none"; // the shared input element opens the on-screen keyboard
    }
    return element;
  }

  function isTabStop(node) {
    return !node.disabled && node.role !== "text" && node.role !== "heading" && node.role !== "dialog";
  }

  function place(element, bounds) {
    element.style.cssText = bounds ? "position:fixed;left:" + bounds[0] + "px;top:" + bounds[1] + "px;width:" + bounds[2] + "px;height:" + bounds[3] + "px" : "";
  }

  function updateElement(element, node) {
    var old = element.node || {};
    element.node = node;
    if (String(old.bounds) !== String(node.bounds)) place(element, node.bounds);
    if (node.role === "text" || node.role === "heading" || node.role === "button") {
      if (old.name !== node.name) element.textContent = node.name;
    } else {
      setAttribute(element, "aria-label", node.name);
    }
    if (element.tagName === "INPUT" && element.value !== (node.value || "")) element.value = node.value || "";
    if (old.role && old.disabled !== node.disabled || isTabStop(node) || node.disabled) setAttribute(element, "tabindex", isTabStop(node) ? 0 : -1);
    setAttribute(element, "aria-pressed", node.pressed);
    setAttribute(element, "aria-disabled", node.disabled);
    setAttribute(element, "aria-invalid", node.invalid);
    setAttribute(element, "aria-description", node.help);
  }

  // renderChildren keeps the elements of known nodes where they are, so that a screen reader does not lose its position.
  function renderChildren(parent, nodes, rendered) {
    var wanted = nodes.map(function (node) {
      var element = elements.get(node.id);
      if (!element || element.node.level !== node.level) element = createElement(node);
      rendered.set(node.id, element);
      updateElement(element, node);
      if (node.children || element.firstElementChild) renderChildren(element, node.children || [], rendered);
      return element;
    });
    var kept = new Set(wanted);
    Array.from(parent.children).forEach(function (child) { if (!kept.has(child)) child.remove(); });
    var next = parent.firstElementChild;
    wanted.forEach(function (element) {
      if (element === next) next = next.nextElementSibling;
      else parent.insertBefore(element, next);
    });
  }

  function focusElement(element) {
    if (!element.hasAttribute("tabindex")) element.tabIndex = -1;
    element.focus({ preventScroll: true });
  }

  // showRing outlines a page that has the keyboard focus. All other controls draw their own ring on the canvas.
  function showRing() {
    var node = isInMirror(document.activeElement) && document.activeElement.node;
    var shown = Boolean(node) && node.role === "page";
    if (shown) place(ring, node.bounds);
    if (ring.hidden === shown) ring.hidden = !shown;
  }

  function announce(messages) {
    liveRegion.replaceChildren.apply(liveRegion, messages.map(function (message) {
      var line = document.createElement("p");
      line.textContent = message;
      return line;
    }));
    // A reader who browses the page later must not find a message that has stopped being true, such as a lost connection.
    clearTimeout(announcementTimer);
    if (messages.length) announcementTimer = setTimeout(announce, announcementMillis, []);
  }

  function render(json) {
    var tree = JSON.parse(json), rendered = new Map(), hadFocus = isInMirror(document.activeElement);
    var oldTitle = root.firstElementChild && root.firstElementChild.textContent;
    rendering = true;
    if (!elements.size) setAttribute(document.querySelector("body > canvas") || ring, "aria-hidden", true);
    setAttribute(document.documentElement, "lang", tree.language);
    renderChildren(root, tree.nodes, rendered);
    elements = rendered;
    focusID = tree.move_focus_to || focusID;
    var target = elements.get(focusID), active = document.activeElement || document.body;
    // Moving an element within the page removes its focus.
    if (target && target !== active && !isSharedInput(active) && (tree.move_focus_to || hadFocus && !isInMirror(active))) focusElement(target);
    rendering = false;
    showRing();
    // A new screen empties the live region, whose last message could otherwise be read on the lock and sign-in screens.
    if (tree.announcements || tree.nodes[0].name !== oldTitle) announce(tree.announcements || []);
  }

  // isBrowserKey reports whether a key zooms, reloads, toggles full screen, or moves to the browser's own controls.
  function isBrowserKey(e) {
    return /^F(5|6|7|11|12)$/.test(e.key) || (e.ctrlKey || e.metaKey) && !e.altKey && /^([-+=_0-9rltw]|Tab|PageUp|PageDown)$/i.test(e.key) ||
      e.ctrlKey && e.metaKey;
  }

  // tabFromField continues the Tab order at the text field that the shared input element covers.
  function tabFromField(e) {
    var stops = Array.from(root.querySelectorAll('[tabindex="0"]')), at = stops.indexOf(elements.get(focusID));
    if (at < 0) return;
    e.preventDefault();
    stops[(at + (e.shiftKey ? stops.length - 1 : 1)) % stops.length].focus({ preventScroll: true });
  }

  // onKey runs before Fyne's listener, which cancels every key that reaches it.
  function onKey(e) {
    var pressesButton = isInMirror(e.target) && e.target.tagName === "BUTTON" && (e.key === "Enter" || e.key === " ") && !e.ctrlKey && !e.metaKey && !e.altKey;
    if (isBrowserKey(e) || pressesButton) {
      e.stopPropagation();
    } else if (e.key === "Tab" && client && !e.isComposing && e.target.id !== "keyboard-editor") { // the editor handles Tab itself
      e.stopPropagation();
      if (e.type !== "keydown") return;
      client.flush(0);
      if (isSharedInput(e.target)) tabFromField(e);
    }
  }

  // onPointer hides the pointer events that a screen reader simulates, because Fyne would take them for a second press.
  function onPointer(e) {
    if (isInMirror(e.target)) {
      e.stopPropagation();
    } else if (e.type === "pointerdown" && focusID && !isSharedInput(e.target)) {
      focusID = 0;
      if (isInMirror(document.activeElement)) document.activeElement.blur();
      client.focus(0);
    }
  }

  ["keydown", "keyup"].forEach(function (name) { window.addEventListener(name, onKey, true); });
  ["pointerdown", "pointerup", "mousedown", "mouseup"].forEach(function (name) { window.addEventListener(name, onPointer, true); });
  root.addEventListener("click", function (e) { if (e.target.tagName === "BUTTON") client.press(e.target.node.id); });
  root.addEventListener("focusout", function () { ring.hidden = true; });
  root.addEventListener("focusin", function (e) {
    if (rendering || !e.target.node) return;
    focusID = e.target.node.id;
    client.focus(focusID);
    showRing();
  });

  // phonghopMirror connects the client's callbacks, and returns the function that takes a tree as JSON.
  window.phonghopMirror = function (callbacks) {
    client = callbacks;
    root.hidden = false;
    return render;
  };
})();
