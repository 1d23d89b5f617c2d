import { defineConfig } from "vite";

export default defineConfig({
  // A reverse proxy may serve the console under a path prefix.
  base: "./",
  publicDir: false,
  build: {
    target: "es2022",
    emptyOutDir: true,
    // The content security policy allows nothing inline, and no data: address.
    assetsInlineLimit: 0,
    modulePreload: { polyfill: false },
    cssCodeSplit: false,
    reportCompressedSize: false,
  },
});
