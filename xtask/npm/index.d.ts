// Types for <netsplit-lab>, including its use as a JSX element.
import type { NetsplitAttributes, NetsplitLab } from "./netsplit/netsplit.js";

export type * from "./netsplit/netsplit.js";

// @ts-ignore: React might not be installed, in which case this declaration has no effect.
declare module "react" {
  namespace JSX {
    interface IntrinsicElements {
      // @ts-ignore: React might not be installed.
      "netsplit-lab": NetsplitAttributes & { ref?: import("react").Ref<NetsplitLab> };
    }
  }
}
