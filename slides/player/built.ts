/// <reference types="vite/client" />
// The entry point of `npm run slides -- --build`, which has to import the style sheet so that Vite bundles it. The
// development server begins at index.html instead, which links the style sheet itself.
import '../style.css';
import './main.ts';
