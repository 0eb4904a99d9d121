import { tour } from "../support/tour.mjs";
import { WEBKIT, launch } from "../support/webkit.mjs";

tour("WebKit", launch, !WEBKIT && "WebKitGTK's driver and Xvfb are not here; Debian has them");
