import { defineAsyncComponent, type Component } from 'vue';
import type { Loader } from './registry.ts';

const componentCache = new Map<Loader, Component>();

/** Returns the async component for a loader. It is cached, so a loader always gives the same component. */
export function toComponent(loader: Loader): Component {
  const component = componentCache.get(loader) ?? defineAsyncComponent(loader);
  componentCache.set(loader, component);
  return component;
}
