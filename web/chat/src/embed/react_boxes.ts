// Fills the element's boxes with React's portals, so that an app's components keep their contexts and their state.

import {
  Component, createElement, useMemo, useReducer, useState, type ComponentType, type ReactElement, type ReactNode,
} from "react";
import { createPortal, flushSync } from "react-dom";

import type { Draw } from "./contract.js";

type Components = Record<string, object | undefined>;

interface Box {
  name: string;
  props: object;
  original: ReactElement;
}

interface GuardProps extends Box {
  component: ComponentType<object> | undefined;
}

/** Shows the chat's own part in place of a component that has thrown, until the component or its data changes. */
class Guard extends Component<GuardProps, { failed: boolean }> {
  override state = { failed: false };

  static getDerivedStateFromError() {
    return { failed: true };
  }

  override shouldComponentUpdate(next: GuardProps, { failed }: { failed: boolean }): boolean {
    return next.props !== this.props.props || next.component !== this.props.component || failed !== this.state.failed;
  }

  override componentDidUpdate(props: GuardProps, before: { failed: boolean }): void {
    if (before.failed && this.state.failed && props !== this.props)
      this.setState({ failed: false });
  }

  override render(): ReactNode {
    const { component, props, original } = this.props;
    return this.state.failed || !component ? original : createElement(component, props, original);
  }
}

/** Returns the element's functions for these components, and the portals. `propsOf` makes props of a box's data. */
export function useBoxes(components: Components = {}, propsOf = (data: object) => data) {
  const [boxes] = useState(() => new Map<HTMLElement, Box>());
  const [known] = useState<Record<string, Draw<object>>>(() => Object.create(null) as never);
  const [, render] = useReducer(() => ({}), {});

  const drawerOf = (name: string): Draw<object> => known[name] ??= (first, box, element) => {
    const original = createElement("div",
      { style: { display: "contents" }, ref: (holder: Element | null) => holder?.append(element) });
    const update = (data: object) => {
      boxes.set(box, { name, original, props: propsOf(data) });
      flushSync(render); // The timeline measures its rows next, to scroll and to mark them as read.
    };
    update(first);
    return {
      update,
      destroy() {
        boxes.delete(box);
        render();
      },
    };
  };
  const names = Object.keys(components).filter(name => components[name]);
  const drawers = useMemo(() => Object.fromEntries(names.map(name => [name, drawerOf(name)])), [names.join()]);
  const portals = [...boxes].map(([box, content]) => createPortal(
    createElement(Guard, { ...content, component: components[content.name] as ComponentType<object> }), box, box.slot));
  return [drawers, portals] as const;
}
