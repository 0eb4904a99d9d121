import { tour } from "../tour.mjs";
import { WEBKIT, launch } from "../webkit.mjs";

tour("WebKit", launch, !WEBKIT && "WebKitGTK's driver and Xvfb are not here; Debian has them");
