// The types of <netsplit-lab>, and the element itself in JSX.
import type { NetsplitAttributes, NetsplitLab } from "./netsplit/netsplit.js";

export type * from "./netsplit/netsplit.js";

// @ts-ignore: where there is no React, nothing is added to it.
declare module "react" {
  namespace JSX {
    interface IntrinsicElements {
      // @ts-ignore: as above.
      "netsplit-lab": NetsplitAttributes & { ref?: import("react").Ref<NetsplitLab> };
    }
  }
}
