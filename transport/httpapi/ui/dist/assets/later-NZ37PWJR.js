import{$ as Ss,$a as Mn,$b as ea,A as It,Aa as Ko,B as Ts,Ba as R,C as Te,Ca as In,Cb as be,D as ut,Da as Jn,Db as Wt,E as Ho,Eb as J,F as Ze,Fb as Vn,G as Tt,H as Cs,Ha as Es,Hb as Hs,I as q,Ia as _t,Ib as Hn,Ja as ae,K as $,Ka as St,L as P,La as Me,Lb as Fe,M as z,Ma as Ae,Mb as Us,N as _s,Na as an,Nb as me,O as v,Oa as Os,P as ce,Pa as Ye,Q as he,Qa as Le,R as M,Ra as Pt,Rb as Gs,S as re,Sa as Rt,Sb as Qs,T as Xe,Ta as Ds,Tb as Nt,U as Ie,Ua as At,Ub as Ks,Va as Z,Vb as Un,W as jn,Wa as st,Wb as Zs,X as I,Xa as F,Xb as Gn,Ya as ge,Yb as Qn,Z as Ct,Za as _,Zb as Xs,_ as B,_a as Bt,_b as Ys,a as xe,aa as En,ab as Ne,b as Rn,ba as Jt,bb as zt,bc as ta,cb as Be,cc as na,d as gs,da as x,db as Bn,dc as oa,e as bs,eb as Y,ec as ra,f as ys,fa as Uo,fb as ft,fc as sa,g as ws,gb as Is,gc as aa,ha as On,hb as qt,hc as ia,ia as V,ib as zn,ja as Ce,jb as Js,jc as gt,ka as ne,kb as at,l as Vo,la as Go,lb as $e,m as vs,ma as Qo,mb as Zo,n as An,na as Mt,nb as qn,oa as rt,ob as Ms,p as pt,pa as Dn,pb as E,q as Re,qa as Ps,qb as Bs,r as Ln,ra as Rs,rb as ht,s as Nn,sa as As,sb as zs,t,ta as Ls,tb as qs,u as fe,ua as Ns,ub as Ws,v as $n,va as $s,vb as Lt,wa as Fs,x as Fn,xa as js,xb as Vs,y as ks,ya as Je,z as xs,zb as Wn}from"./chunk-MSO425TQ.js";import{$ as le,A as o,B as L,C as k,D as Se,E as K,F as C,G as U,H as je,I as Ee,J as dt,K as rn,L as sn,M as _n,N as Et,O as Sn,P as Ot,Q as us,T as fs,U as y,V as Dt,W as Pe,X as j,Y as G,Z as Ue,aa as W,b as h,d as ms,ea as Pn,fa as hs,g as T,ga as D,h as oe,i as _e,j as te,k as ds,l as mt,m as xn,o as Tn,p as ps,r as Cn,s as xt,v as H,w as ue,z as A}from"./chunk-DRLQ5O4N.js";import{a as Bl,b as zl}from"./chunk-SQE76S5B.js";var _i=Bl((Yk,Ci)=>{"use strict";var yt=[[{color:"0, 0, 0",class:"ansi-black"},{color:"187, 0, 0",class:"ansi-red"},{color:"0, 187, 0",class:"ansi-green"},{color:"187, 187, 0",class:"ansi-yellow"},{color:"0, 0, 187",class:"ansi-blue"},{color:"187, 0, 187",class:"ansi-magenta"},{color:"0, 187, 187",class:"ansi-cyan"},{color:"255,255,255",class:"ansi-white"}],[{color:"85, 85, 85",class:"ansi-bright-black"},{color:"255, 85, 85",class:"ansi-bright-red"},{color:"0, 255, 0",class:"ansi-bright-green"},{color:"255, 255, 85",class:"ansi-bright-yellow"},{color:"85, 85, 255",class:"ansi-bright-blue"},{color:"255, 85, 255",class:"ansi-bright-magenta"},{color:"85, 255, 255",class:"ansi-bright-cyan"},{color:"255, 255, 255",class:"ansi-bright-white"}]],Ym=/(https?:\/\/(?:[A-Za-z0-9#;/?:@=+$',_.!~*()[\]-]|&amp;|%[A-Fa-f0-9]{2})+)/gm,Lr=class e{static escapeForHtml(n){return new e().escapeForHtml(n)}static linkify(n){return new e().linkify(n)}static ansiToHtml(n,r){return new e().ansiToHtml(n,r)}static ansiToJson(n,r){return new e().ansiToJson(n,r)}static ansiToText(n,r){return new e().ansiToText(n,r)}constructor(){this.fg=this.bg=this.fg_truecolor=this.bg_truecolor=this.link=null,this.bright=0,this.decorations=[]}setupPalette(){this.PALETTE_COLORS=[];for(let c=0;c<2;++c)for(let m=0;m<8;++m)this.PALETTE_COLORS.push(yt[c][m].color);let n=[0,95,135,175,215,255],r=(c,m,p)=>n[c]+", "+n[m]+", "+n[p],s,a,i;for(let c=0;c<6;++c)for(let m=0;m<6;++m)for(let p=0;p<6;++p)this.PALETTE_COLORS.push(r(c,m,p));let l=8;for(let c=0;c<24;++c,l+=10)this.PALETTE_COLORS.push(l+", "+l+", "+l)}escapeForHtml(n){return n.replace(/[&<>\"]/gm,r=>r=="&"?"&amp;":r=='"'?"&quot;":r=="<"?"&lt;":r==">"?"&gt;":"")}linkify(n){return n.replace(Ym,r=>`<a href="${r}">${r}</a>`)}ansiToHtml(n,r){return this.process(n,r,!0)}ansiToJson(n,r){return r=r||{},r.json=!0,r.clearLine=!1,this.process(n,r,!0)}ansiToText(n,r){return this.process(n,{hyperlinks:!!(r&&r.hyperlinks)},!1)}process(n,r,s){let a=this;r==null&&(r={});let i=n.split(r.hyperlinks?/\033\[|(?=\033\]8;)/:/\033\[/),l=i.shift();r.hyperlinks&&/^\033\]8;/.test(l)&&(i.unshift(l),l=""),r.clearLine=/\r/.test(n);let c=i.map(m=>this.processChunk(m,r,s));if(r&&r.json){let m=a.processChunkJson("",r);return m.content=l,m.clearLine=r.clearLine,c.unshift(m),r.remove_empty&&(c=c.filter(p=>!p.isEmpty())),c}else c.unshift(l);return c.join("")}processChunkJson(n,r,s){r=typeof r>"u"?{}:r;let a=r.use_classes=typeof r.use_classes<"u"&&r.use_classes,i=r.key=a?"class":"color",l={content:n,fg:null,bg:null,fg_truecolor:null,bg_truecolor:null,isInverted:!1,clearLine:r.clearLine,decoration:null,decorations:[],was_processed:!1,isEmpty:()=>!l.content};r.hyperlinks&&(l.link=null);let c=n.match(/^([!\x3c-\x3f]*)([\d;]*)([\x20-\x2c]*[\x40-\x7e])([\s\S]*)/m),m=r.hyperlinks&&n.match(/^\x1B\]8;[^;\x07\x1B]*;([^\x07\x1B]*)(?:\x07|\x1B\\)([\s\S]*)/);if(m&&(c=[n,"","","m",m[2]]),!c)return l;let p=l.content=c[4],d=m?[]:c[2].split(";");if(c[1]!==""||c[3]!=="m"||!s)return l;let u=this;for(m&&(u.link=m[1]||null);d.length>0;){let g=d.shift(),f=parseInt(g);if(isNaN(f)||f===0)u.fg=u.bg=null,u.decorations=[];else if(f===1)u.addDecoration("bold");else if(f===2)u.addDecoration("dim");else if(f===3)u.addDecoration("italic");else if(f===4)u.addDecoration("underline");else if(f===5)u.addDecoration("blink");else if(f===7)u.addDecoration("reverse");else if(f===8)u.addDecoration("hidden");else if(f===9)u.addDecoration("strikethrough");else if(f===21)u.removeDecoration("bold");else if(f===22)u.removeDecoration("bold"),u.removeDecoration("dim");else if(f===23)u.removeDecoration("italic");else if(f===24)u.removeDecoration("underline");else if(f===25)u.removeDecoration("blink");else if(f===27)u.removeDecoration("reverse");else if(f===28)u.removeDecoration("hidden");else if(f===29)u.removeDecoration("strikethrough");else if(f===39)u.fg=null;else if(f===49)u.bg=null;else if(f>=30&&f<38)u.fg=yt[0][f%10][i];else if(f>=90&&f<98)u.fg=yt[1][f%10][i];else if(f>=40&&f<48)u.bg=yt[0][f%10][i];else if(f>=100&&f<108)u.bg=yt[1][f%10][i];else if(f===38||f===48){let b=f===38;if(d.length>=1){let w=d.shift();if(w==="5"&&d.length>=1){let S=parseInt(d.shift());if(S>=0&&S<=255)if(!a)this.PALETTE_COLORS||u.setupPalette(),b?u.fg=this.PALETTE_COLORS[S]:u.bg=this.PALETTE_COLORS[S];else{let O=S>=16?"ansi-palette-"+S:yt[S>7?1:0][S%8].class;b?u.fg=O:u.bg=O}}else if(w==="2"&&d.length>=3){let S=parseInt(d.shift()),O=parseInt(d.shift()),Q=parseInt(d.shift());if(S>=0&&S<=255&&O>=0&&O<=255&&Q>=0&&Q<=255){let de=S+", "+O+", "+Q;a?b?(u.fg="ansi-truecolor",u.fg_truecolor=de):(u.bg="ansi-truecolor",u.bg_truecolor=de):b?u.fg=de:u.bg=de}}}}}if(u.fg!=="ansi-truecolor"&&(u.fg_truecolor=null),u.bg!=="ansi-truecolor"&&(u.bg_truecolor=null),u.fg===null&&u.bg===null&&u.decorations.length===0&&u.link===null)return l;{let g=[],f=[],b={};return l.fg=u.fg,l.bg=u.bg,l.fg_truecolor=u.fg_truecolor,l.bg_truecolor=u.bg_truecolor,l.decorations=u.decorations,l.decoration=u.decorations.slice(-1).pop()||null,r.hyperlinks&&(l.link=u.link),l.was_processed=!0,l}}processChunk(n,r,s){r=r||{};let a=this.processChunkJson(n,r,s),i=r.use_classes;if(a.decorations=a.decorations.filter(g=>{if(g==="reverse"){a.fg||(a.fg=yt[0][7][i?"class":"color"]),a.bg||(a.bg=yt[0][0][i?"class":"color"]);let f=a.fg;a.fg=a.bg,a.bg=f;let b=a.fg_truecolor;return a.fg_truecolor=a.bg_truecolor,a.bg_truecolor=b,a.isInverted=!0,!1}return!0}),r.json)return a;if(a.isEmpty())return"";if(!a.was_processed)return a.content;let l=[],c=[],m=[],p={},d=g=>{let f=[],b;for(b in g)g.hasOwnProperty(b)&&f.push("data-"+b+'="'+this.escapeForHtml(g[b])+'"');return f.length>0?" "+f.join(" "):""};a.isInverted&&(p["ansi-is-inverted"]="true"),a.fg&&(i?(l.push(a.fg+"-fg"),a.fg_truecolor!==null&&(p["ansi-truecolor-fg"]=a.fg_truecolor,a.fg_truecolor=null)):l.push("color:rgb("+a.fg+")")),a.bg&&(i?(l.push(a.bg+"-bg"),a.bg_truecolor!==null&&(p["ansi-truecolor-bg"]=a.bg_truecolor,a.bg_truecolor=null)):l.push("background-color:rgb("+a.bg+")")),a.decorations.forEach(g=>{if(i){c.push("ansi-"+g);return}g==="bold"?c.push("font-weight:bold"):g==="dim"?c.push("opacity:0.5"):g==="italic"?c.push("font-style:italic"):g==="hidden"?c.push("visibility:hidden"):g==="strikethrough"?m.push("line-through"):m.push(g)}),m.length&&c.push("text-decoration:"+m.join(" "));let u=a.content;return(!a.link||l.length||c.length||Object.keys(p).length)&&(i?u='<span class="'+l.concat(c).join(" ")+'"'+d(p)+">"+u+"</span>":u='<span style="'+l.concat(c).join(";")+'"'+d(p)+">"+u+"</span>"),a.link&&/^(https?|ftp|mailto|file):/i.test(a.link)&&(u='<a href="'+a.link.replace(/"/g,"&quot;")+'">'+u+"</a>"),u}addDecoration(n){this.decorations.indexOf(n)<0&&this.decorations.push(n)}removeDecoration(n){let r=this.decorations.indexOf(n);for(;r>=0;)this.decorations.splice(r,1),r=this.decorations.indexOf(n)}};Ci.exports=Lr});var Xo=200,ql=2e3;function se(e,n,r,s="page"){let a=C(e,{...n,page_token:y(s)}),[i,l]=T({list:a,row:0}),c=Math.max(i.list===a?i.row:0,Pe("row")),m=Math.min((Math.floor((c+Xo/2)/Xo)+1)*Xo,ql),p=C(e,{...n,page_token:y(s),per_page:m}),d=x(p,r),u=te(a);u.current=a;let g=xn((f,b)=>{let w=u.current;l(S=>S.list===w&&b<=S.row?S:{list:w,row:b})},[]);return{...d,rows:d.data?.items??(d.error&&[]),outdated:Uo(d.of)!==Uo(p),onRange:g,pageParam:s}}function Wl({list:{data:e}}){if(!e)return null;let n=e.next_page_token;return t("div",{class:"pager",children:[t("span",{children:n?o(`{n} rows loaded, more available
已加载 {n} 行，还有更多`,{n:e.items.length}):o(`{n} row|{n} rows
共 {n} 行`,{n:e.items.length})}),y("page")&&t("a",{href:j({page:null,row:null}),children:o(`Newest
最新`)}),n&&t("a",{href:j({page:n,row:null}),children:o(`Older
更早`)})]})}function la({data:e,error:n},r){return!n&&(e?.incomplete?o(`None of the stored records match.
已保存的记录中没有匹配项。`):r)}function we({list:e,empty:n,...r}){let s=e.data?.next_page_token;return t(h,{children:[t(ce,{of:e}),t(me,{of:e.data}),t(J,{...r,tall:!0,rows:e.rows,outdated:e.outdated,onRange:e.onRange,empty:la(e,n)}),(s??y(e.pageParam))&&t("div",{class:"card-foot",children:[y(e.pageParam)&&t("a",{href:j({[e.pageParam]:null}),children:o(`First page
第一页`)}),s&&t("a",{href:j({[e.pageParam]:s}),children:o(`Next page
下一页`)})]})]})}function Vt({list:e,empty:n,...r}){return t(h,{children:[t(ce,{of:e}),t(me,{of:e.data}),t(J,{...r,main:!0,rows:e.rows,outdated:e.outdated,onRange:e.onRange,empty:la(e,n)}),t(Wl,{list:e})]})}var et=({children:e})=>t(ae,{children:[t(Os,{}),e]}),ze=()=>({namespace:an()||"*"}),Ht=()=>t(V,{name:"namespace",label:o(`Namespace
命名空间`),defaultValue:an()||Ln(),required:!0}),Ut=({id:e})=>t("strong",{class:"name",title:e,children:t(Ne,{id:e})}),tt=e=>({title:o(`Actions
操作`),head:t(Vn,{children:o(`Actions
操作`)}),width:180,cell:n=>t("span",{class:"row-actions",children:e(n).map(r=>t(I,{action:r},r.verb))})});var Kn=e=>e.replace(/^\uFEFF/,"").replace(/\r?\n?$/,"");H(["off","已关闭"]);var ma=(e,n,r=!1)=>C(`/v1/secrets/${encodeURIComponent(n)}`,{namespace:e,force:r}),ca=e=>({verb:e?o(`Replace
替换`):o(`Set a secret
设置机密`),icon:e?void 0:"plus",body:t(h,{children:[!e&&t(h,{children:[t(V,{name:"name",label:o(`Name
名称`),required:!0,autofocus:!0,hint:o(`A secret with the same name is replaced.
同名机密将被替换。`)}),t(Ht,{})]}),t("label",{class:"field",children:[o(`Value
值`),t("textarea",{class:"masked",name:"value",required:!0,autofocus:!0,autocomplete:"off",autocapitalize:"off",spellcheck:!1}),t("small",{children:o(`The value may have several lines. One line break at its end is removed.
值可以有多行，末尾的一个换行符会被去掉。`)})]})]}),targets:[{name:e?K(k(e)):"",requires:{to:"change secrets",namespace:e?.namespace},perform:n=>D("PUT",ma(e?.namespace??B(n,"namespace").trim(),e?.name??B(n,"name").trim()),{value:Kn(B(n,"value"))})}]}),Vl=e=>({verb:o(`Delete
删除`),dangerous:!0,body:t(Ce,{name:"force",label:o(`Delete it even if jobs or receivers use it. They will then fail.
即使有作业或接收方在使用也删除，它们随后将会失败。`)}),targets:[{name:K(k(e)),requires:{to:"change secrets",namespace:e.namespace},perform:n=>D("DELETE",ma(e.namespace,e.name,n.has("force")))}]});function Hl(){let e=se("/v1/secrets",{...ze(),name:y("name")},{on:["audit"]}),n=location.protocol==="https:",r=x(n?null:"/v1/secure").data,s=n||r?.dev,a=Re({to:"change secrets"});return t($,{title:o(`Secrets
机密`),actions:s&&t(I,{action:ca()}),children:[t("p",{class:"description",children:[o(`Jobs and receivers refer to secrets by name. Values are never shown.
作业和接收方通过名称引用机密。机密的值不会显示。`)," ",a]}),r&&!s&&!a&&t(v,{tone:"info",children:[o(`Setting a secret requires a key file on the nodes and an HTTPS connection. You can also run:
设置机密需要节点上有密钥文件，并使用 HTTPS 连接。也可以执行：`)," ",t("code",{children:"rota secret put NAME"})]}),t(et,{children:t(Ae,{name:"name",label:o(`Name
名称`)})}),t(we,{label:o(`Secrets
机密`),list:e,columns:[{title:o(`Name
名称`),cell:i=>t(Ut,{id:k(i)})},{title:o(`Last set
上次设置`),width:be,cell:i=>t(_,{at:i.set_at})},{title:o(`By
操作者`),cell:i=>t(E,{text:$e(i.set_by)})},tt(i=>[...s?[ca(i)]:[],Vl(i)])],keyOf:k,empty:y("name")?o(`This secret does not exist. It may have been deleted.
此机密不存在，可能已被删除。`):o(`There are no secrets.
没有机密。`)})]})}var Ul=/^(0|(\d+(\.\d+)?(ns|us|ms|[smhdw]))+)$/;function Zn(e,n,r){let s=Mt(e,n);if(!s||Ul.test(s))return s;throw new le(o(`{value} is not a duration. Enter a number with a unit (s, m, h, d or w), such as {example}.
{value} 不是有效的时长。请输入带单位（s、m、h、d 或 w）的数字，例如 {example}。`,{value:s,example:r}))}H(["isolated","隔离"]);var da="abcdefghijklmnopqrstuvwxyz234567",Gl=52;async function Ql(e){let n=Array.from(crypto.getRandomValues(new Uint8Array(Gl)),i=>da[i%da.length]).join(""),r=new Uint8Array(await crypto.subtle.digest("SHA-256",new TextEncoder().encode(n))),s={name:Mt(e,"name"),role:B(e,"role"),isolated:e.has("isolated"),namespaces:rt(e,"namespaces"),as:rt(e,"as"),expires_in:Zn(e,"expires","90d"),digest:btoa(String.fromCharCode(...r))},a=await D("POST","/v1/tokens",s);return{...a,token:`rota_${a.pin}_${a.id}_${n}`}}function Kl(){let[e,n]=T("viewer"),[r,s]=T(!1);return t(h,{children:[t(V,{name:"name",label:o(`Name
名称`),required:!0,autofocus:!0}),t(ne,{name:"role",label:o(`Role
角色`),options:["viewer","operator","admin"].map(a=>[a,L(a)]),onChange:a=>n(a.currentTarget.value)}),e!=="admin"&&t(Ce,{name:"isolated",label:o(`Isolated: it can read only its own namespaces
隔离：只能读取自己的命名空间`),checked:r,onChange:()=>s(!r)}),(e==="operator"||e==="viewer"&&r)&&t(V,{name:"namespaces",label:o(`Namespaces
命名空间`),required:!0,hint:`${o(`Separated by commas.
用逗号分隔。`)} ${o(`* means all namespaces.
* 表示所有命名空间。`)}`}),e==="operator"&&t(V,{name:"as",label:o(`Jobs run as
作业运行用户`),hint:o(`Users, separated by commas. Without a user, the token cannot apply or delete jobs.
用户名，用逗号分隔。未指定用户时，此令牌不能应用或删除作业。`)}),t(V,{name:"expires",label:o(`Expires after
有效期`),placeholder:"90d",hint:`${o(`For example, 90d for 90 days or 12h for 12 hours.
例如，90d 表示 90 天，12h 表示 12 小时。`)} ${o(`Leave empty for a token that never expires.
留空则令牌永不过期。`)}`})]})}var pa=e=>({verb:o(`Create a token
创建令牌`),icon:"plus",body:t(Kl,{}),targets:[{name:"",requires:{to:"administer"},perform:n=>Ql(n).then(e)}]});H(["expired","已过期"],["worker","工作节点"]);var Zl=({name:e,role:n})=>({verb:o(`Revoke
吊销`),dangerous:!0,body:t(h,{children:[t("p",{children:n==="worker"?o(`No more workers can join with this token. Workers that have joined keep running.
工作节点将无法再用此令牌加入。已加入的工作节点继续运行。`):o(`The token and its sessions stop working immediately. This cannot be undone.
此令牌及其会话将立即失效。此操作无法撤销。`)}),pt.value?.kind==="token"&&pt.value.name===e&&t(v,{tone:"warn",children:o(`You are signed in with this token.
你正在使用此令牌登录。`)})]}),targets:[{name:e,requires:{to:"administer"},perform:()=>D("DELETE",`/v1/tokens/${encodeURIComponent(e)}`)}]}),Xl=e=>e.revoked_at?"revoked":e.expires_at&&F(e.expires_at)<=xe()?"expired":"valid",Yl=({role:e,isolated:n,job:r,namespaces:s,as:a})=>[L(e),n&&o(`isolated
隔离`),r&&K(k(r)),s?.join(", "),a&&o(`as {users}
运行用户 {users}`,{users:a.join(", ")})].filter(Boolean).join(" · "),ec=()=>[{title:o(`Name
名称`),share:16,cell:({name:e})=>t(Ut,{id:e})},{title:o(`State
状态`),width:110,cell:e=>t(R,{state:Xl(e)})},{title:o(`Rights
权限`),cell:e=>t(E,{text:Yl(e)})},{title:o(`Valid until
有效期至`),width:180,show:"minor",cell:e=>t(_,{at:e.revoked_at??e.expires_at})},{title:o(`Last used
上次使用`),width:180,show:"minor",cell:e=>t(_,{at:e.last_used_at})},{title:o(`Created by
创建者`),width:180,show:"wide",cell:e=>t(E,{text:$e(e.created_by)})},{...tt(e=>e.revoked_at?[]:[Zl(e)]),width:100}];function tc({token:{name:e,token:n=""},onHide:r}){let s=()=>{navigator.clipboard.writeText(n).then(()=>Ie(o(`Copied.
已复制。`)),()=>Ie(o(`The browser refused to copy. Select the token and copy it yourself.
浏览器拒绝了复制，请选中令牌手动复制。`)))};return t(v,{tone:"warn",children:t("div",{class:"stack",role:"status",children:[t("strong",{children:o(`Copy the token {name} now. It cannot be shown again.
请立即复制令牌 {name}，之后将无法再次显示。`,{name:e})}),t("code",{class:"new-token",children:n}),t("span",{class:"spaced",children:[t("button",{class:"primary",onClick:s,children:o(`Copy
复制`)}),t("button",{onClick:r,children:o(`Close
关闭`)})]})]})})}function nc(){let e=se("/v1/tokens",{name:y("name")},{on:["audit"]}),n=x("/v1/secure").data,[r,s]=T(),a=isSecureContext&&n?.pin;return t($,{title:o(`Tokens
令牌`),actions:a&&!r&&t(I,{action:pa(s)}),children:[n&&!n.secured&&t(v,{tone:"warn",children:[o(`This cluster is open: anyone who can reach it has full access, without a token. To change that, see:
此集群未启用安全模式：能连接到它的人无需令牌即有全部权限。如需启用，请参阅：`)," ",t("code",{children:"rota secure --help"})]}),n&&!a&&t(v,{tone:"info",children:o(`Creating a token requires a key file on the nodes and an HTTPS connection.
创建令牌需要节点上有密钥文件，并使用 HTTPS 连接。`)}),r&&t(tc,{token:r,onHide:()=>s(void 0)}),y("name")&&t(ae,{children:t(Ae,{name:"name",label:o(`Name
名称`)})}),t(we,{label:o(`Tokens
令牌`),list:e,columns:ec(),keyOf:({id:i})=>i,empty:y("name")?o(`This token no longer exists.
此令牌已不存在。`):o(`There are no tokens.
没有令牌。`)})]})}function oc(){return pt.value?Re({to:"administer"})?t($,{title:o(`Tokens
令牌`),children:t(v,{tone:"info",children:o(`Only an admin can see and change tokens.
只有管理员可以查看和修改令牌。`)})}):t(nc,{}):t(he,{})}var er="(redacted)",rc=["url","secret","routing_key","server","from","to","username","password","command","on"];function Yo(e,n){let r=[e?.[n]??""].flat().join(", ");return r===er?"":r}function Ge({old:e,name:n,required:r,masked:s,hint:a,...i}){let l=e?.[n]===er;return t(h,{children:[t(V,{...i,name:n,class:s&&!Yo(e,n)?"masked":void 0,spellcheck:!1,defaultValue:Yo(e,n),required:r&&!l,hint:l?o(`Leave empty to keep the stored value.
留空则保留已存储的值。`):a}),l&&!r&&t(Ce,{name:`remove-${n}`,label:o(`Remove the stored value
移除已存储的值`)})]})}function Xn({kind:e,old:n}){if(e==="command")return t(Ge,{old:n,name:"command",label:o(`Program
程序`),required:!0});if(e==="pagerduty")return t(Ge,{old:n,name:"routing_key",label:o(`Routing key
路由密钥`),masked:!0,required:!0});if(e==="email")return t(h,{children:[t(Ge,{old:n,name:"server",label:o(`Mail server
邮件服务器`),placeholder:"mail.example.com:587",required:!0}),t(Ge,{old:n,name:"from",label:o(`Sender
发件人`),required:!0}),t(Ge,{old:n,name:"to",label:o(`Recipients, separated by commas
收件人（用逗号分隔）`),required:!0}),t(Ge,{old:n,name:"username",label:o(`User name
用户名`)}),t(Ge,{old:n,name:"password",label:o(`Password
密码`),masked:!0})]});let r=["dingtalk","feishu","webhook"].includes(e);return t(h,{children:[t(Ge,{old:n,name:"url",label:o(`Webhook URL
Webhook 地址`),required:!0}),r&&t(Ge,{old:n,name:"secret",label:o(`Signing secret
签名密钥`),masked:!0})]})}function ua(e,n){return n==="to"||n==="on"?rt(e,n):n==="secret"||n==="password"?Kn(B(e,n)):B(e,n).trim()}function Yn(e,n){let r=a=>e.has(a)&&B(e,a)!==Yo(n,a),s=rc.filter(a=>r(a)&&(n?.[a]!==er||ua(e,a))||e.has(`remove-${a}`));return Object.fromEntries(s.map(a=>[a,ua(e,a)]))}function sc({spec:e}){let n=[["en","English"],["zh","中文"]],[r,s]=T(e.language??"en");return t(h,{children:[t(Ge,{old:e,name:"on",label:o(`Events
事件`),hint:o(`Separated by commas.
用逗号分隔。`)}),t(ne,{name:"language",label:o(`Language of the messages
消息语言`),options:n,value:r,onChange:a=>s(a.currentTarget.value)})]})}function ac({path:e}){let[n,r]=T({});return oe(()=>{hs(e).then(s=>r({data:s}),s=>r({error:W(s)}))},[e]),t(M,{of:n,children:s=>t(h,{children:[t("input",{type:"hidden",name:"opened",value:JSON.stringify(s)}),t("p",{children:o(`Other settings stay as they are. If a job file defines this receiver, applying that file undoes the edit.
其他设置保持不变。如果此接收方由作业文件定义，再次应用该文件会撤销本次修改。`)}),t(Xn,{kind:s.spec.kind,old:s.spec}),!s.spec.every&&t(sc,{spec:s.spec})]})})}async function ic(e,n){if(!n.has("opened"))throw new le(o(`The receiver has not been loaded.
接收方尚未加载。`));let{spec:r,revision:s}=JSON.parse(B(n,"opened")),a=B(n,"language"),i=a&&a!==(r.language??"en")?a:r.language;await D("PUT",e,{revision:s,spec:{...r,...Yn(n,r),language:i}})}var fa=(e,n,r)=>({verb:o(`Edit
编辑`),body:t(ac,{path:n}),targets:[{name:e,requires:r,perform:s=>ic(n,s)}]});function lc(){let[e,n]=T("slack"),r={slack:"Slack",dingtalk:o(`DingTalk
钉钉`),feishu:o(`Feishu
飞书`),wecom:o(`WeCom
企业微信`),email:o(`Email
电子邮件`),pagerduty:"PagerDuty",webhook:"Webhook"};return t(h,{children:[t(ne,{name:"kind",label:o(`Type
类型`),options:Object.entries(r),value:e,onChange:s=>n(s.currentTarget.value)}),t(Xn,{kind:e},e)]})}async function cc(e,n=B(e,"namespace").trim()){let r={...Yn(e),namespace:n,name:B(e,"name").trim(),kind:B(e,"kind")},s={jobs:[],receivers:[r]};if(!(await D("POST","/v1/dry-run",s)).receivers?.[0]?.created)throw new le(o(`A receiver with this name already exists. Choose another name.
已存在同名接收方，请换一个名称。`));await D("PUT","/v1/jobs",s)}var eo=e=>({verb:o(`Add a receiver
添加接收方`),icon:"plus",body:t(h,{children:[t("p",{children:o(`The receiver is notified about the problems of all jobs in its namespace.
接收方会收到其命名空间内所有作业的问题通知。`)}),t(V,{name:"name",label:o(`Name
名称`),required:!0,autofocus:!0}),e===void 0&&t(Ht,{}),t(lc,{})]}),targets:[{name:"",requires:{to:"apply",namespace:e},perform:n=>cc(n,e)}]});var tr=({spec:{namespace:e="default",name:n}})=>k({namespace:e,name:n});function mc(e){let{namespace:n,name:r}=e.spec,s=(l="")=>C(`/v1/receivers/${encodeURIComponent(r)}${l}`,{namespace:n}),a=K(tr(e)),i=async()=>{let{delivered:l,error:c=""}=await D("POST",s("/test"));if(!l)throw new le(o(`The test message was not delivered: {error}
测试消息未送达：{error}`,{error:c}))};return[fa(a,s(),e.spec.every?{to:"administer"}:{to:"apply",namespace:n}),{verb:o(`Test
测试`),body:t("p",{children:o(`Sends a test message to {to}.
向 {to} 发送一条测试消息。`,{to:e.to})}),targets:[{name:a,requires:{to:"operate",namespace:n},perform:i}]},{verb:o(`Delete
删除`),dangerous:!0,body:t("p",{children:o(`The receiver gets no more notifications. It cannot be deleted while a job names it.
此接收方将不再收到通知。仍有作业引用时无法删除。`)}),targets:[{name:a,requires:{to:"apply",namespace:n},perform:()=>D("DELETE",s())}]}]}var dc=({failures:e,withheld:n,messages:r})=>e?"failing":n?"withheld":r>0?"ok":"unused",pc=()=>[{title:o(`Name
名称`),share:16,cell:e=>t(Ut,{id:tr(e)})},{title:o(`State
状态`),width:110,cell:e=>t(R,{state:dc(e)})},{title:o(`Destination or error
目标地址或错误`),cell:({spec:e,to:n,failures:r,last_error:s,withheld:a})=>t(E,{text:r?s:a??`${e.kind} · ${n}`})},{title:o(`Waiting
等待中`),width:80,show:"minor",cell:({pending:e})=>A(e)},{title:o(`Last delivery
上次送达`),width:180,show:"minor",cell:e=>t(_,{at:e.sent_at})},{title:o(`Jobs
作业`),width:80,show:"wide",cell:({jobs:e})=>A(e)},{...tt(mc),width:210}],uc=()=>[{title:o(`Time
时间`),width:180,show:"minor",cell:e=>t(_,{at:e.occurred_at})},{title:o(`Subject
对象`),share:16,cell:e=>e.job?t(Be,{id:k(e)}):t(E,{text:e.subject})},{title:o(`State
状态`),width:110,cell:e=>t(R,{state:e.status})},{title:o(`Event
事件`),width:100,show:"minor",cell:e=>t(E,{text:L(e.event)})},{title:o(`Receiver
接收方`),share:14,cell:e=>t(E,{text:e.receiver??e.to})},{title:o(`Last error
最近的错误`),cell:e=>t(E,{text:e.last_error})},{title:o(`Next attempt
下次尝试`),width:180,show:"wide",cell:e=>t(_,{at:e.status==="pending"?e.next_at:null})}];function fc(){let e={on:["notification","audit"]},n=se("/v1/receivers",{...ze(),name:y("name")},e),r=se("/v1/notifications",ze(),e,"notifications");return t($,{title:o(`Receivers
接收方`),actions:t(I,{primary:!0,action:eo()}),children:[t("p",{class:"description",children:o(`Receivers get alerts about jobs and the cluster. A receiver block in a job file defines one.
接收方接收作业和集群的告警。可在作业文件中用 receiver 块定义。`)}),t(et,{children:t(Ae,{name:"name",label:o(`Name
名称`)})}),t(we,{label:o(`Receivers
接收方`),list:n,columns:pc(),keyOf:tr,empty:y("name")?o(`This receiver does not exist. It may have been deleted.
此接收方不存在，可能已被删除。`):o(`There are no receivers.
没有接收方。`)}),t(P,{title:o(`Undelivered notifications
未送达的通知`),children:t(we,{label:o(`Undelivered notifications
未送达的通知`),list:r,columns:uc(),keyOf:({seq:s})=>String(s),empty:o(`There are no undelivered notifications.
没有未送达的通知。`)})})]})}H(["expired","已过期"]);function hc(){let e={job:o(`Job
作业`),labels:o(`Labels
标签`),...!Re({to:"administer"})&&{node:o(`Node
节点`)}},[n,r]=T("job");return t(h,{children:[t(ne,{name:"kind",label:o(`Silence by
静音范围`),options:Object.entries(e),onChange:s=>r(s.currentTarget.value)}),t(V,{name:n,label:e[n]??"",required:!0,autofocus:!0,placeholder:n==="labels"?"team=data, tier=batch":void 0},n),n!=="node"&&t(Ht,{})]})}var gc=e=>({namespace:B(e,"namespace").trim(),job:B(e,"job").trim(),labels:rt(e,"labels"),node:B(e,"node").trim()}),bc=()=>({verb:o(`Create a silence
创建静音`),icon:"plus",body:t(h,{children:[t(hc,{}),t(Xs,{})]}),targets:[{name:"",requires:{to:"operate"},perform:e=>D("POST","/v1/silences",{...gc(e),...Ys(e)})}]}),yc=()=>[{title:o(`Subject
对象`),cell:e=>t("strong",{children:t(E,{text:ea(e)})})},{title:o(`State
状态`),width:110,show:"minor",cell:({ended:e})=>t(R,{state:e?"expired":"muted"})},{title:o(`Ends
结束时间`),width:180,cell:e=>t(_,{at:e.ends_at})},{title:o(`Reason
原因`),cell:({reason:e})=>t(E,{text:e})},{title:o(`By
操作者`),width:130,show:"minor",cell:({by:e})=>t(E,{text:e})},{title:o(`Held back
已拦截`),width:100,show:"minor",cell:({suppressed:e})=>A(e)},{...tt(e=>e.ended?[]:[{...ta(e),verb:o(`Expire
结束`)}]),width:100}];function wc(){let e=y("ended")!=="",n=se("/v1/silences",{...ze(),ended:e,id:y("id")},{on:["audit","notification"],every:1e4});return t($,{title:o(`Silences
静音`),actions:t(I,{action:bc()}),children:[t("p",{class:"description",children:o(`A silence holds back alerts for everyone. A problem that remains when it ends is reported then.
静音期间，告警对所有人暂停发送。结束时仍存在的问题届时会发出通知。`)}),t(et,{children:[t(Ce,{label:o(`Show expired silences
显示已过期的静音`),checked:e,onChange:()=>G(_t({ended:e?null:1}))}),t(Ae,{name:"id",label:"ID"})]}),t(we,{label:o(`Silences
静音`),list:n,columns:yc(),keyOf:({id:r})=>r,empty:y("id")?o(`This silence has ended.
此静音已结束。`):o(`There are no silences.
没有静音。`)})]})}var to=e=>`form ${e}`,nr;function ha(e){nr=e}function ga(){let e=nr;return nr=void 0,e}function Gt({label:e,text:n,onChange:r,diagnostics:s,reveal:a}){let i=te(null),[l,c]=T(),m=te({label:e,text:n,onChange:r});m.current={label:e,text:n,onChange:r},oe(()=>{let d;return import("./codeview-KAV2G6NG.js").then(({CodeView:u})=>{let{label:g,text:f,onChange:b}=m.current,w=b&&(S=>m.current.onChange?.(S));i.current&&c(d=new u(i.current,g,f,w))},()=>c("failed")),()=>d?.destroy()},[]);let p=l==="failed"?void 0:l;return _e(()=>p?.setText(n),[p,n]),oe(()=>p?.mark(s??[]),[p,s]),oe(()=>a&&p?.reveal(a),[p,a]),t(h,{children:[!l&&t(he,{}),l==="failed"&&t(v,{tone:"bad",children:o(`This part of the page could not be loaded. Reload it.
页面的这一部分加载失败，请刷新页面。`)}),t("div",{class:"editor",ref:i,hidden:!p})]})}function ba(e){let[n,r]=e,s=n===255&&r===254?"utf-16le":n===254&&r===255?"utf-16be":"utf-8";try{let a=new TextDecoder(s,{fatal:!0}).decode(e);return a.includes("\0")?void 0:a.replace(/\r\n?/g,`
`)}catch{return}}function ya(e){let n=new Map,r=0;return e.split(/\r?\n/).forEach((s,a)=>{let[,i,l=""]=/^\s*([^\s=]+)\s*=\s?(.*)$/s.exec(s)??[];i?n.set(i,l):s.trim()&&(r||=a+1)}),{values:Object.fromEntries(n),bad:r}}async function no(e){if(e.size>16777216)throw new le(o(`{name} is larger than 16 MiB.
{name} 超过 16 MiB。`,{name:e.name}));let n=ba(new Uint8Array(await e.arrayBuffer()));if(n===void 0)throw new le(o(`{name} is not a UTF-8 text file. Save it as UTF-8 and open it again.
{name} 不是 UTF-8 文本。请另存为 UTF-8 后重新打开。`,{name:e.name}));return n}H(["off","已关闭"]);var kc={crontab:"crontab",systemd:"systemd",dkron:"Dkron",nomad:"Nomad","xxl-job":"XXL-JOB",cronicle:"Cronicle",kubernetes:"Kubernetes"},xc=e=>e==="crontab"||e==="systemd",wa="*";async function Tc(e,n){let r=["format","node","timezone","user","smtp","kind","cron"],{format:s="",node:a,...i}=Object.fromEntries(r.map(u=>[u,B(e,u).trim()])),l=B(e,"text"),c=l.trim()?[...n,{name:s,text:l}]:n,m=a===wa?{anywhere:!0}:{node:a},{parts:p,notes:d}=await D("POST","/v1/import",{format:s,files:c,...m,...i});if(p.length>1)throw new le(o(`These jobs do not fit into one file. Import fewer, or use rota import --out.
这些作业无法放入一个文件。请分批导入，或使用 rota import --out。`));return{name:`${s}.hcl`,text:p[0]??"",notes:d}}function Cc(){let[e,n]=T(""),r=x(C("/v1/nodes",{q:e.trim()})).data,s=(r?.items??[]).filter(({status:l})=>l!=="left").map(({name:l})=>[l,l]),[a,i]=T(!1);return r?.next_page_token&&!a&&i(!0),t(h,{children:[a&&t(V,{label:o(`Filter by name
按名称筛选`),type:"search",value:e,onInput:l=>n(l.currentTarget.value)}),t(ne,{name:"node",label:o(`Node
节点`),options:[...s,[wa,o(`Any node
任意节点`)]]},s.join())]})}function _c({format:e}){return t(h,{children:[xc(e)&&t(Cc,{}),t(V,{label:o(`Time zone
时区`),name:"timezone",placeholder:"UTC"}),t(V,{label:o(`Default user
用户（条目未指定时）`),name:"user"}),t(V,{label:o(`Mail server
邮件服务器`),name:"smtp",placeholder:"localhost:25"}),e==="crontab"&&t(h,{children:[t(ne,{name:"kind",label:o(`Crontab type
crontab 类型`),options:[["",o(`Detect automatically
按内容判断`)],["user",o(`User crontab
用户 crontab`)],["system",o(`System crontab
系统 crontab`)],["anacron","anacron"]]}),t(ne,{name:"cron",label:o(`Cron implementation
cron 程序`),options:[["",o(`Unknown
未知`)],["debian","Debian"],["cronie","cronie"]]})]})]})}function va({onImported:e,onClose:n}){let[r,s]=T("crontab"),[a,i]=T([]),[l,c]=T(!1),[m,p]=T({}),d=te(null),u=w=>p({error:W(w).message}),g=w=>{p({}),Promise.all(Array.from(w??[],async S=>({name:S.name,text:await no(S)}))).then(S=>i(O=>[...O.filter(({name:Q})=>!S.some(de=>de.name===Q)),...S]),u)},f=w=>{w.dataTransfer?.types.includes("Files")&&(w.preventDefault(),w.type==="drop"&&g(w.dataTransfer.files))},b=w=>{w.preventDefault(),p({busy:!0}),Tc(new FormData(w.currentTarget),a).then(e).then(n,u)};return t($n,{wide:!0,title:o(`Import from another scheduler
从其他调度器导入`),onClose:n,children:t("form",{class:"import",onSubmit:b,onDragOver:f,onDrop:f,children:[t("div",{class:"options",children:[t(ne,{name:"format",label:o(`Format
格式`),options:Object.entries(kc),value:r,onChange:w=>s(w.currentTarget.value)}),t(_c,{format:r})]}),t("label",{class:"field",children:[o(`Paste the text, or drop files here
粘贴文本，或将文件拖到此处`),t("textarea",{name:"text",class:"mono",wrap:"off",spellcheck:!1,onInput:w=>c(w.currentTarget.value.trim()!=="")})]}),a.length>0&&t("div",{class:"targets",children:[a.map(({name:w})=>t("span",{class:"tag",children:w},w)),t("button",{type:"button",class:"link",onClick:()=>i([]),children:o(`Remove the files
移除文件`)})]}),m.error&&t(v,{tone:"bad",children:m.error}),t("div",{class:"ends",children:[t("button",{type:"button",onClick:()=>d.current?.click(),children:o(`Open a file
打开文件`)}),t("input",{type:"file",multiple:!0,hidden:!0,ref:d,onChange:({currentTarget:w})=>{g(w.files),w.value=""}}),t("button",{type:"submit",class:"primary",disabled:m.busy===!0||!l&&a.length===0,children:o(`Open in the editor
放入编辑器`)})]})]})})}H(["leader","主节点"]);var Sc=400,Pc=1e3;async function Rc({name:e,text:n,variables:r,shadow:s},a){let{values:i,bad:l}=ya(r);if(l)throw new le(o(`Line {n} of the variables must have the form NAME=VALUE.
变量的第 {n} 行不是 NAME=VALUE 格式。`,{n:l}),400);return D("POST",C("/v1/plan",{namespace:a,with_body:!0}),{files:[{name:e,text:n}],variables:i,shadow:s})}function oo({name:e,text:n,variables:r,shadow:s},a){let[i,l]=T({answered:""}),[c,m]=T(0),p=te({busy:!1,missed:!1,took:0});oe(()=>{let u=0,g=()=>{u=0,m(f=>f+1)};return vs(()=>({on:["job","pool","leader"]}),()=>u||=setTimeout(g,Math.max(Pc,Ss(p.current.took))))},[]),oe(()=>{if(!i.error||!En(i.error))return;let u=setTimeout(()=>m(g=>g+1),Jt);return()=>clearTimeout(u)},[i]);let d=JSON.stringify([e,n,r,s,a]);return oe(()=>{let u=p.current,f=setTimeout(()=>{if(u.missed=u.busy)return;u.busy=!0;let b=performance.now();Rc({name:e,text:n,variables:r,shadow:s},a).then(w=>l({answered:d,plan:w}),w=>l({answered:d,error:W(w)})).finally(()=>{u.busy=!1,u.took=performance.now()-b,u.missed&&m(w=>w+1)})},Sc);return()=>clearTimeout(f)},[d,e,n,r,s,a,c]),{...i,request:d}}var it=100,ln=({jobs:e,pools:n=[],receivers:r=[],declared:s=[]})=>e.some(a=>a.action!=="none")||[...n,...r,...s].some(({changed:a})=>a),ro=({created:e,changed:n})=>e?"create":n?"update":"none",so=({of:e})=>e.length>it?t(z,{children:o(`and {n} more
另有 {n} 项`,{n:e.length-it})}):null;function ka({of:e=[]}){return t(h,{children:e.slice(0,it).map(n=>t(v,{tone:"warn",children:n},n))})}function xa({error:e,onReveal:n}){return e.diagnostics.length===0?t(v,{tone:"bad",children:e.message}):t(h,{children:[e.diagnostics.slice(0,it).map((r,s)=>t(v,{tone:"bad",children:[r.line>0&&t("button",{class:"link place",onClick:()=>n(r),children:[r.file,":",r.line,":",r.column]})," ",t("strong",{lang:"en",children:r.summary}),t("p",{lang:"en",children:r.detail})]},s)),t(so,{of:e.diagnostics})]})}function Ac({change:e}){let n=r=>t(_,{at:r,zone:e.timezone});return t(re,{rows:[[o(`Last run
上次运行`),n(e.last_run)],[o(`Next run before the change
变更前的下次运行`),n(e.old_next)],[o(`Next run after the change
变更后的下次运行`),n(e.new_next)]]})}function Lc({job:e,zone:n}){return t("section",{class:"planned",children:[t("h3",{children:[t(R,{state:e.action})," ",t(Ne,{id:k(e.job)}),e.paused&&t(R,{state:"paused"}),e.shadow&&t(R,{state:"shadow"})]}),!!e.changes?.length&&t(On,{changes:e.changes}),e.time_change&&t(Ac,{change:e.time_change}),!!e.next?.length&&t("small",{children:o(`Due next
即将触发`)}),!!e.next?.length&&t("ol",{"aria-label":o(`Due next
即将触发`),children:e.next.map(r=>t("li",{children:t(_,{at:r,zone:n})},r))})]})}function Ta({of:e=[]}){return t(h,{children:e.slice(0,it).map(n=>t("section",{class:"planned",children:[t("h3",{children:[t(R,{state:ro(n)})," ",o(`Receiver {name}, {kind}
接收方 {name}（{kind}）`,{name:k(n),kind:n.kind})]}),n.attributes&&t("small",{children:n.attributes.join(", ")})]},k(n)))})}function Ca({of:e=[]}){return t(h,{children:e.slice(0,it).map(({kind:n,namespace:r,name:s="",...a})=>t("section",{class:"planned",children:t("h3",{children:[t(R,{state:ro(a)})," ",n==="calendar"?o(`Calendar {name}
日历 {name}`,{name:k({namespace:r,name:s})}):n==="executor_app"?o(`Executor app {name}
执行器应用 {name}`,{name:k({namespace:r,name:s})}):o(`Defaults for namespace {namespace}
命名空间 {namespace} 的默认值`,{namespace:r})]})},`${n} ${r}/${s}`))})}function _a({of:e}){return t("section",{class:"planned notes",children:[t("h3",{children:o(`Import notes
导入说明`)}),e.length===0&&t("p",{class:"muted",children:o(`Everything was converted.
所有内容均已转换。`)}),e.slice(0,it).map(({file:n,line:r,level:s,message:a},i)=>t("p",{children:[t(R,{state:s})," ",t("span",{class:"mono",children:r?`${n}:${r}`:n})," ",t("span",{lang:"en",children:a})]},i)),t(so,{of:e})]})}function ao({plan:e}){let n=({job:s})=>e.apply?.jobs?.find(({namespace:a,name:i})=>a===s.namespace&&i===s.name)?.schedules?.find(a=>a.timezone)?.timezone,r=e.jobs.toSorted((s,a)=>+(s.action==="none")-+(a.action==="none"));return t(h,{children:[t(ka,{of:e.warnings}),e.pools?.map(s=>t("section",{class:"planned",children:t("h3",{children:[t(R,{state:ro(s)})," ",o(`Pool {name}, limit {n}
资源池 {name}，上限 {n}`,{name:s.name,n:s.limit})]})},s.name)),t(Ta,{of:e.receivers}),t(Ca,{of:e.declared}),r.slice(0,it).map(s=>t(Lc,{job:s,zone:n(s)},k(s.job))),t(so,{of:r}),!ln(e)&&t(z,{children:o(`Nothing would change.
没有任何变更。`)})]})}function Sa({answer:e}){return t("div",{class:"saved",role:"status",children:[t(v,{tone:"info",children:o(`Saved.
已保存。`)}),t(ka,{of:e.warnings}),t(Ta,{of:e.receivers}),t(Ca,{of:e.declared}),e.items.slice(0,it).map(n=>t("section",{class:"planned",children:t("h3",{children:[t(R,{state:ro(n)})," ",t(zt,{id:k(n.job)}),n.shadow&&t(R,{state:"shadow"}),t("span",{class:"muted",children:o(`Version {version}
版本 {version}`,{version:String(n.version)})})]})},k(n.job))),t(so,{of:e.items})]})}var or="(form)";async function rr(e,n){let r=await D("GET",U(e,"",{version:n}));return r.inherits_notify&&r.spec&&(r.spec.notify=r.spec.notify?.filter(({task:s})=>s)),r}async function io({apply:e},n){try{return await D("PUT","/v1/jobs",{...e,expect:n.length>0?n:void 0})}catch(r){if(!W(r).message.includes('unknown field "expect"'))throw r;return D("PUT","/v1/jobs",e)}}var cn=async e=>(await D("POST","/v1/print",{job:e})).text??"";function Pa(e,n){let r=`${e} ${n}`,[s,a]=T({});return oe(()=>{if(!n)return;let i=!1;return rr(e,n).then(({spec:l={}})=>cn(l)).then(l=>i||a({data:l,of:r}),l=>i||a({error:W(l),of:r})),()=>{i=!0}},[e,n,r]),s.of===r?s:{}}function lo(e){let n=e?U(e,"/versions"):null,{data:r,of:s}=x(n,{on:["job"],job:e});return s===n&&r?.items||[]}var sr=e=>e.replace(/^([\da-f]{12})[\da-f]{28,52}(?=-dirty$|$)/,"$1");function co({versions:e,form:n}){let{file:r="",commit:s}=e.find(a=>a.commit)??e[0]??{};return s?t(v,{tone:"warn",children:o(`This job comes from Git ({file}, commit {commit}). Change it there: the next apply from Git undoes a change that is made here.
此作业来自 Git（{file}，提交 {commit}）。请在 Git 中修改：下次从 Git 应用时，在此处所做的更改会被覆盖。`,{file:r,commit:sr(s)})}):!n||!r||r===or?null:t(v,{tone:"info",children:o(`This job was applied from {file}. The form keeps all settings, but not the comments and variables of that file.
此作业应用自 {file}。表单会保留所有设置，但不保留该文件中的注释和变量。`,{file:r})})}var Nc=`job "hello" {
  schedule {
    cron     = "30 2 * * *"
    timezone = "Europe/Berlin"
  }

  task "greet" {
    driver  = "shell"
    command = "echo hello from $ROTA_NODE"
  }
}
`,Ra=()=>y("calendar")?Sn(y("calendar")):y("pool")&&_n(y("pool"));function $c(e){let n=ga();return n?{...n,fromForm:!0}:{...Cn("sessionStorage",e)}}function ar({original:e,version:n,namespace:r}){let s=`draft ${Ra()||y("job")}`,[a,i]=T(()=>$c(s)),[l,c]=T({}),[m,p]=T(),[d,u]=T(),[g,f]=T(!1),b=te(null),w={...e,...a},{plan:S,error:O,request:Q,answered:de}=oo(w,r),pe=de===Q,ie=l.saved?.request===Q?l.saved.answer:void 0;_e(()=>xt("sessionStorage",s,ie?void 0:a),[s,a,ie]);let Ve=N=>{i(ee=>({...ee,...N,base:ee.base??(N.text===void 0?void 0:n)})),c(ee=>({...ee,saved:void 0})),p(void 0)},ct=N=>c({error:W(N).message}),ke=Re({to:"apply"}),vt=pe&&S!==void 0&&ln(S)&&!l.busy&&!ie,He=async()=>{if(!S)return;c({busy:!0});let N=n===void 0?[]:S.jobs.filter(({job:ye})=>k(ye)===y("job")),ee=await io(S,N.map(({job:ye,action:ot})=>({job:ye,version:ot==="create"?0:n??0})));c({saved:{request:Q,answer:ee}}),a.fromForm&&xt("sessionStorage",to(y("job")),void 0),i(ye=>({...ye,base:ee.items.find(({job:ot})=>k(ot)===y("job"))?.version??ye.base})),An()},kt=N=>{let ee=N.files?.[0];ee&&no(ee).then(ye=>Ve({name:ee.name,text:ye,notes:void 0}),ye=>p(W(ye).message)),N.value=""},vn=t(h,{children:[w.text!==e.text&&!ie&&t("button",{onClick:()=>i({}),children:o(`Discard changes
放弃修改`)}),t("button",{onClick:()=>b.current?.click(),children:o(`Open a file
打开文件`)}),t("button",{"aria-disabled":ke!=="",title:ke||void 0,onClick:()=>f(!ke),children:o(`Import
导入`)}),g&&t(va,{onImported:Ve,onClose:()=>f(!1)}),t("input",{type:"file",hidden:!0,ref:b,onChange:N=>kt(N.currentTarget)})]}),qo=t(h,{children:[t("label",{class:"shadow-mode",title:o(`New jobs record their scheduled times, but start no runs until you release them.
新作业只记录计划时间，转为正式之前不启动运行。`),children:[t("input",{type:"checkbox",checked:w.shadow??!1,onChange:N=>Ve({shadow:N.currentTarget.checked})}),o(`Shadow mode
影子模式`)]}),t(jn,{class:"primary save",off:!vt,denied:ke,onClick:()=>{He().catch(ct)},children:o(`Save
保存`)})]});return t("div",{class:"columns workbench",children:[t(P,{title:w.name,actions:vn,children:[t(Gt,{label:o(`Job file
作业文件`),text:w.text,onChange:N=>Ve({text:N}),diagnostics:pe?O?.diagnostics.filter(({file:N})=>N===w.name):void 0,reveal:d}),t("div",{class:"card-foot",children:[t("label",{class:"field",children:[o(`Namespace
命名空间`),t("input",{value:y("ns"),placeholder:r,onInput:N=>Ue({ns:N.currentTarget.value})})]}),t("label",{class:"field",children:[o(`Variables
变量`),t("textarea",{rows:1,placeholder:"NAME=VALUE",value:w.variables,onInput:N=>Ve({variables:N.currentTarget.value})})]})]})]}),t(P,{title:o(`Planned changes
保存后的效果`),actions:qo,children:t("div",{class:"plan",tabIndex:0,role:"group","aria-label":o(`Planned changes
保存后的效果`),"aria-busy":!pe,children:[a.base!==void 0&&n!==void 0&&n>a.base&&t(v,{tone:"warn",children:o(`You started editing version {base}. Saving will replace version {version}, which was applied after that.
您的修改基于版本 {base}。保存将覆盖此后应用的版本 {version}。`,{base:String(a.base),version:String(n)})}),Vo.value&&t(v,{tone:"warn",children:Vo.value}),l.error&&t(v,{tone:"bad",children:l.error}),m&&t(v,{tone:"bad",children:m}),ie&&t(Sa,{answer:ie}),ke&&t(v,{tone:"info",children:ke}),O&&!ke&&t(xa,{error:O,onReveal:N=>u({...N})}),a.notes&&t(_a,{of:a.notes}),S&&!ie&&t(ao,{plan:S})]})})]})}var Fc=({form:e,text:n,verified:r})=>e==="json"||!r&&/\b(var|local)[.[]|\bfile\(/.test(n);function jc({job:e,source:n,namespace:r}){let s=Fc(n)&&y("form")!=="hcl",a=Pa(e,s?n.version:0),{name:i}=Se(e);return t(h,{children:[s&&n.form==="hcl"&&t(v,{tone:"info",children:[o(`The job's file uses variables or other files, so the editor shows their values.
此作业的文件使用了变量或其他文件，因此编辑器显示的是它们的值。`)," ",t("a",{href:j({form:"hcl"}),children:o(`Edit the original source
编辑应用时的原文`)})]}),t(M,{of:s?a:{data:n.text},children:l=>t(ar,{version:n.version,original:{name:`${i}.${s?"hcl":n.form}`,text:l,variables:""},namespace:r})})]})}function Ec({address:e,namespace:n}){let r=x(e,{on:["audit"]});return t(M,{of:r,children:({file:{name:s="",text:a=""}})=>t(ar,{original:{name:s,text:a,variables:""},namespace:n})})}function Oc(){let e=y("job"),n=e?U(e,"/source"):null,r=x(n,{on:["job"],job:e}),s=lo(e),a=e||y("calendar"),i=y("ns").trim()||(a?Se(a).namespace:Nn()),l=Ra(),c=!l&&t("a",{class:"button",href:C("/ui/edit",{job:e}),children:o(`Use the form
使用表单`)});return t($,{title:o(`Apply
应用`),actions:c,fill:!0,children:[t(co,{versions:s}),gt.value?l?t(Ec,{address:l,namespace:i},[gt.value,l].join()):e?t(M,{of:r.error||r.of===n?r:{},children:m=>t(jc,{job:e,source:m,namespace:i},[gt.value,e].join())}):t(ar,{original:{name:"jobs.hcl",text:Nc,variables:""},namespace:i},gt.value):t(he,{})]})}var Aa=/^(?:: (?=run ))?(job|run|node|worker|pool|calendar|receiver|secret|token|executor app) ([^\s,:]+)/;function La(e,n){if(!`${ir.applied} ${ir.backfilled}`.split(" ").includes(e.command))return[e];let[,r="",s=""]=/^([^:]*)(.*)$/s.exec(e.subject??"")??[],a=r.split(", ").map(l=>l+s),i=a.filter(l=>l.includes(n));return(i.length>0?i:a).map(l=>({...e,subject:l}))}function Na({command:e,subject:n=""}){let r=[],s=n;for(let i=Aa.exec(s);i;i=Aa.exec(s)){let[l,c="",m=""]=i;r.push({kind:c,name:m}),s=s.slice(l.length)}let a=e.endsWith("_silence")?/: silence (\w+)/.exec(s):null;return a&&(r.push({kind:"silence",name:a[1]??""}),s=s.replace(a[0],"")),{objects:r,rest:s.replace(/: (pause|resume|approved|rejected)(?=$| until|, reason)/,"").replace(/^[,:]? /,"")}}var ir={applied:"put_jobs apply_file apply_receivers apply_declared",deleted:"delete_job delete_pool delete_calendar delete_receiver delete_executor_app delete_secret delete_quota",activated:"release_job",started:"start_run",cancelled:"cancel_run abort_run",retried:"retry_run retry_run_with retry_shards",modified:"set_parallel update_run put_settings set_node_status advance_scaling",backfilled:"queue_backfills",backfills_cancelled:"cancel_backfills",drained:"drain_node",confirmed_dead:"confirm_dead",paused:"pause_handover",secured:"secure_cluster",set:"put_secret put_quota set_clock",released:"release_times",dismissed:"dismiss_failures",erased:"erase_history",created:"put_token",revoked:"delete_token",ended:"end_sessions expire_silence",muted:"put_silence",enrolled:"register_worker",backup_restored:"restore_backup"};function $a({command:e,subject:n=""}){return e==="set_paused"||e==="pause_many"?/^(?!.*, reason: ).*: resume$/.test(n)?"resumed":"paused":e==="decide_approval"?n.endsWith(": approved")?"approved":"rejected":e==="queue_backfills"&&n.endsWith(": heal")?"healed":Object.entries(ir).find(([,r])=>r.split(" ").includes(e))?.[0]??e}function Dc({kind:e,name:n}){let{namespace:r,name:s}=Se(n);return{node:sn(n),worker:sn(n),pool:Et(n),calendar:Ot(n),receiver:C("/ui/receivers",{ns:r,name:s}),secret:C("/ui/secrets",{ns:r,name:s}),token:Re({to:"administer"})?void 0:C("/ui/tokens",{name:n}),silence:C("/ui/silences",{id:n,ended:1}),"executor app":C("/ui/executors",{ns:r,app:s})}[e]}function Ic({object:e}){let{kind:n,name:r}=e;if(n==="job")return t(Be,{id:k(Se(r))});if(n==="run")return t(Y,{id:r});let s=Dc(e);return t(s?"a":"span",{class:"name",href:s,title:r,children:t(Ne,{id:r})})}function Jc(e){return{job:o(`Job
作业`),run:o(`Run
运行`),node:o(`Node
节点`),worker:o(`Node
节点`),pool:o(`Pool
资源池`),calendar:o(`Calendar
日历`),receiver:o(`Receiver
接收方`),secret:o(`Secret
机密`),token:o(`Token
令牌`),silence:o(`Silence
静音`),"executor app":o(`App
应用`)}[e]??e}function Fa({row:e}){let{objects:n,rest:r}=Na(e);return n.length===0?t(E,{text:r}):t("span",{class:"audited",title:at(e.subject??""),children:[n.map((s,a)=>t(h,{children:[t("small",{children:Jc(s.kind)}),t(Ic,{object:s})]},a)),r&&t("span",{class:"details",children:at(r)})]})}function lr({of:{principal:e,kind:n,claimed:r,address:s}}){let a=[e&&L(n),r&&o(`name not verified
名称未经验证`),s].filter(Boolean).join(" · ");return t("span",{title:`${e??L(n)} · ${a}`,children:[e??L(n)," ",t("small",{children:a})]})}var Mc=()=>[{title:o(`Time
时间`),width:Wt(),cell:e=>t(_,{at:e.time})},{title:o(`Change
操作`),width:130,cell:e=>t("span",{title:e.command,children:L($a(e))})},{title:o(`Subject
对象`),cell:e=>t(Fa,{row:e})},{title:o(`By
操作者`),share:18,cell:e=>t(lr,{of:e})}];function Bc(){let e={subject:y("subject").trim(),principal:y("principal").trim()},n=se("/v1/audit",e,{on:["audit"]}),r=n.rows?.flatMap(s=>La(s,e.subject));return t($,{title:o(`Audit
审计`),fill:!0,children:[t(ae,{children:[t(St,{name:"subject",label:o(`Filter by subject
按对象筛选`),main:!0}),t(St,{name:"principal",label:o(`Exact user
操作者（全名）`)})]}),t(Vt,{list:{...n,rows:r,data:n.data&&{...n.data,items:r??[]}},label:o(`Audit
审计`),columns:Mc(),keyOf:({seq:s,subject:a=""})=>`${s} ${a}`,empty:o(`No change matches the filter.
没有符合条件的操作。`)})]})}var zc=.85;function Oe({used:e,limit:n,text:r}){let s=n>0?Math.min(e/n,1):0;return t("span",{class:"meter",children:[t("span",{class:"track",children:t("span",{class:s>=zc?"warn":"busy",style:{width:`${s*100}%`}})}),r??`${A(e)} / ${A(n)}`]})}function mn(e){let n=Math.min(Math.floor(Math.log2(Math.max(e,1))/10),4),r=e/1024**n;return`${r.toFixed(n>0&&r<10?1:0)} ${["B","KiB","MiB","GiB","TiB"][n]??""}`}var cr=(e=0)=>`${Math.round(e*100)}%`,qc=e=>`${e.days?.join(",")??""} ${[e.from,e.to].join("–")} ${e.timezone??"UTC"}: ${o(`{min} to {max} nodes
{min} 到 {max} 个节点`,{min:e.min,max:e.max})}`;function Wc({steps:e}){return t("span",{class:"spaced",children:e.map(({request:n,state:r,name:s,error:a})=>t("span",{title:a,children:t(R,{state:r,children:[s,L(r),a].filter(Boolean).join(" · ")})},n))})}var Vc=()=>[{title:o(`Time
时间`),width:be,cell:({at:e})=>t(_,{at:e})},{title:o(`Decision
决策`),width:190,cell:({kind:e,nodes:n,want:r})=>`${e==="up"?o(`Scale up
扩容`):o(`Scale down
缩容`)} ${n} → ${r}`},{title:o(`Load
负载`),width:80,show:"minor",cell:({load:e})=>cr(e)},{title:o(`Reason
原因`),cell:({reason:e})=>t(E,{text:e})},{title:o(`Steps
步骤`),cell:Wc}];function Hc({events:e}){let n=e.flatMap(({steps:r})=>r.flatMap(({state:s,request:a})=>s==="missing"?a:[])).join(", ");return n===""?null:t(v,{tone:"bad",children:[o(`Scaling up is suspended, because the machines of {requests} have not joined. Terminate them at the provider, then run:
已停止购买：{requests} 的机器未加入。请先在提供方释放它们，然后执行：`,{requests:n})," ",t("code",{children:"rota autoscale resume"})]})}function Uc({settings:e}){let n=x("/v1/nodes/summary",{on:["node","run"],every:5e3}).data,r=s=>n?n.servers[s]+n.workers[s]:0;return t("div",{class:"card padded",children:t(re,{rows:[[o(`Provider
提供方`),e.provider?L(e.provider):o(`off
已关闭`)],[o(`Nodes ready
就绪节点`),n&&String(r("ready_for_jobs"))],[o(`Load
负载`),n&&t(Oe,{used:r("load"),limit:r("capacity")})],[o(`Limits
范围`),e.provider&&o(`{min} to {max} nodes
{min} 到 {max} 个节点`,{min:e.min??0,max:e.max??0})],[o(`Limits by time of day
分时段范围`),e.hours?.map(qc).join(" · ")],[o(`New nodes per hour
每小时最多新增`),e.max_per_hour],[o(`Managed join tokens
所管理工作节点的加入令牌`),e.worker_tokens?.join(", ")],[o(`Scale up above
扩容阈值`),e.provider&&cr(e.scale_up_at)],[o(`Scale down below
缩容阈值`),e.provider&&cr(e.scale_down_at)],[o(`Window
观察窗口`),e.provider&&st(e.window)],[o(`Scale-up cooldown
扩容冷却`),e.provider&&st(e.up_cooldown)],[o(`Scale-down cooldown
缩容冷却`),e.provider&&st(e.down_cooldown)]]})})}function Gc(){let e=x("/v1/autoscale",{on:["node","audit"],every:5e3});return t($,{title:o(`Autoscaling
自动伸缩`),children:t(M,{of:e,children:({settings:n,events:r})=>t(h,{children:[t(Hc,{events:r}),t(me,{of:e.data}),t(Uc,{settings:n}),t(P,{title:o(`Decisions
决策`),children:n.provider||r.length>0?t(J,{label:o(`Decisions
决策`),columns:Vc(),rows:r,keyOf:({index:s})=>String(s),empty:o(`None yet.
暂无。`)}):t(z,{children:[t("p",{children:o(`Autoscaling is off. An admin can turn it on with:
自动伸缩未开启。管理员可用以下命令开启：`)}),t("code",{children:"rota autoscale set --help"})]})})]})})})}H(["off","已关闭"]);var mr=["30 2 * * *","*/15 9-17 * * MON-FRI","0 6 1 * *","@weekly"],Qc=["UTC",...Intl.supportedValuesOf("timeZone")];function Kc({dst:e}){if(!e)return null;let n=e==="gap"?o(`The clock change skips this time, so the job runs right after the change.
该时间被时钟跳过，因此在其后立即运行。`):o(`This time occurs twice because of the clock change.
该时间会出现两次。`);return t("span",{class:"spaced",title:n,children:[t(R,{state:"late",children:L(e)}),n]})}var Zc=e=>[{title:o(`Due
计划时间`),width:be,cell:({time:n})=>t(_,{at:n,zone:e})},{title:e,width:230,show:"minor",cell:({time:n})=>t("span",{class:"mono local",children:n})},{title:o(`From now
距现在`),width:130,cell:({time:n})=>t(Bt,{at:n})},{title:o(`Daylight saving
夏令时`),cell:Kc}];function dr({name:e,label:n,placeholder:r,list:s}){return t("label",{class:"field",children:[n,t("input",{name:e,class:e==="expr"?"mono":"","data-key":e==="expr"?"/":void 0,list:s,value:y(e),placeholder:r,spellcheck:!1,autocomplete:"off",onInput:a=>Ue({[e]:a.currentTarget.value})})]})}function Xc(){let e=y("expr").trim()||mr[0],n=y("tz").trim()||"UTC",r=x(C("/v1/cron",{expr:e,tz:n,after:y("after").trim(),lang:ue.value}),{every:1e4});return t($,{title:o(`Cron
Cron`),zone:q(void 0,n),children:[t("div",{class:"card padded cron",children:[t(dr,{name:"expr",label:o(`Expression
表达式`),placeholder:mr[0]??""}),t(dr,{name:"tz",label:o(`Time zone
时区`),placeholder:n,list:"zones"}),t(dr,{name:"after",label:o(`After
之后`),placeholder:"2027-03-27T00:00:00Z"}),t("datalist",{id:"zones",children:Qc.map(s=>t("option",{value:s},s))}),t("p",{class:"spaced",children:[t("span",{class:"muted",children:o(`Minute, hour, day of month, month, day of week; or with seconds first. Try:
依次为分、时、日、月、星期，最前面可加秒。例如：`)}),mr.map(s=>t("a",{class:"tag mono",href:j({expr:s}),children:s},s))]})]}),t(M,{of:r,children:({words:s,timezone:a,times:i})=>t(P,{title:s,class:"cron-times",children:t(J,{label:o(`Due times
计划时间`),columns:Zc(a),rows:i,keyOf:({time:l})=>l,empty:o(`This expression has no future times.
不会再触发。`)})})})]})}function mo({to:e,requires:n}){return Re(n)?null:t("a",{class:"button",href:e,children:[t(fe,{name:"edit"}),o(`Edit
编辑`)]})}var po=({of:e,text:n})=>e.error?.status===404?t(v,{tone:"info",children:n}):t(ce,{of:e}),uo=({file:e})=>t(P,{title:o(`Definition
定义`),class:"source",children:t(Gt,{label:o(`Definition
定义`),text:e.text??""})}),pr=50,Yc=()=>[{title:o(`Job
作业`),cell:e=>t(zt,{id:k(e)})},{title:o(`State
状态`),width:150,cell:e=>t(Hn,{job:e})},{title:o(`Next
下次触发`),width:be,show:"minor",cell:e=>t(_,{at:e.next,job:k(e)})}];function fo({ns:e,...n}){let r=C("/v1/jobs",{namespace:e??"*",...n,brief:!0,per_page:pr}),s=x(r,{on:["job"]}),a=s.data?.total??0,i=a>0&&t(h,{children:[a>pr&&t("span",{class:"muted",children:o(`Only the first {n} are shown.
仅显示前 {n} 个。`,{n:pr})}),t("a",{href:C("/ui/jobs",{ns:e,...n}),children:o(`{n} job|{n} jobs
{n} 个作业`,{n:a})})]});return t(P,{title:o(`Jobs that use it
使用它的作业`),actions:i,class:"users",children:[t(ce,{of:s}),t(J,{tall:!0,label:o(`Jobs that use it
使用它的作业`),columns:Yc(),rows:s.data?.items??(s.error&&[]),keyOf:k,empty:!s.error&&o(`No job uses it.
没有作业使用它。`)})]})}var em=e=>t("a",{class:"name",href:Ot(e),title:e,children:t(Ne,{id:e})}),tm=()=>[{title:o(`Name
名称`),text:e=>K(k(e)),cell:e=>em(k(e))},{title:o(`Country
国家或地区`),width:110,cell:({country:e})=>t(E,{text:e})},{title:o(`Holiday entries
假日条目`),width:140,show:"minor",cell:({holidays:e=[]})=>A(e.length)},{title:o(`Workday entries
工作日条目`),width:140,show:"minor",cell:({workdays:e=[]})=>A(e.length)},{title:o(`Warning
警告`),cell:({warning:e})=>t(E,{text:e})}];function nm(){let e=se("/v1/calendars",ze(),{on:["audit"]});return t($,{title:o(`Calendars
日历`),children:[t("p",{class:"description",children:o(`A calendar defines working days and holidays. A schedule refers to it with only_on.
日历定义工作日和假日，计划通过 only_on 引用它。`)}),t(et,{}),t(we,{label:o(`Calendars
日历`),list:e,columns:tm(),keyOf:k,empty:o(`There are no calendars. Define one with a calendar block in a job file.
还没有日历。可在作业文件中用 calendar 块定义。`)})]})}function om({id:e}){let n=x(Sn(e),{on:["audit"]}),{namespace:r,name:s}=Se(e),{calendar:a,file:i}=n.data??{},l=i&&t(mo,{to:C("/ui/apply",{calendar:e}),requires:{to:"apply",namespace:r}});return t($,{title:o(`Calendar {name}
日历 {name}`,{name:K(e)}),actions:l,children:[t(po,{of:n,text:o(`This calendar does not exist. It may have been deleted.
此日历不存在，可能已被删除。`)}),a?.warning&&t(v,{tone:"warn",children:t("span",{lang:"en",children:a.warning})}),i&&t(uo,{file:i}),i?t(fo,{ns:r,calendar:s}):!n.error&&t(he,{})]})}var rm=({name:e,jobs:n})=>n>0&&!pt.value?.isolated?t("a",{href:C("/ui/jobs",{pool:e}),children:A(n)}):A(n),sm=()=>[{title:o(`Pool
资源池`),cell:({name:e})=>t("a",{class:"name",href:Et(e),title:e,children:e})},{title:o(`In use
已使用`),cell:({used:e,limit:n})=>t(Oe,{used:e,limit:n})},{title:o(`Free
空闲`),width:110,show:"minor",cell:({used:e,limit:n})=>A(Math.max(n-e,0))},{title:o(`Jobs
作业`),width:110,cell:rm}];function am(){let e=x("/v1/pools?per_page=1000",{on:["pool"]});return t($,{title:o(`Pools
资源池`),fill:!0,children:[t("p",{class:"description",children:o(`A pool limits how many of the tasks that use it run at the same time, across all jobs and nodes.
资源池限制使用它的任务的并发量，不区分作业和节点。`)}),t(ce,{of:e}),t(J,{main:!0,label:o(`Pools
资源池`),columns:sm(),rows:e.data?.items??(e.error&&[]),keyOf:({name:n})=>n,empty:!e.error&&o(`There are no pools. Define one with a pool block in a job file.
还没有资源池。可在作业文件中用 pool 块创建。`)})]})}function im({name:e}){let n=x(_n(e),{on:["pool"]}),{pool:r,file:s}=n.data??{},a=r&&t(mo,{to:C("/ui/apply",{pool:e}),requires:{to:"administer"}});return t($,{title:o(`Pool {name}
资源池 {name}`,{name:e}),actions:a,children:[t(po,{of:n,text:o(`This pool does not exist. It may have been deleted.
此资源池不存在，可能已被删除。`)}),r&&t(re,{rows:[[o(`In use
已使用`),t(Oe,{used:r.used,limit:r.limit})]]}),s&&t(uo,{file:s}),r?t(fo,{pool:e}):!n.error&&t(he,{})]})}H(["leader","主节点"]);function lm({from:e,until:n,restarted:r}){let s=Z(F(n)-F(e)),a=r?o(`for at most {duration}; nodes were down
最多持续{duration}，期间节点停机`,{duration:s}):o(`for {duration}
持续{duration}`,{duration:s});return{id:`outage ${e??""}`,at:F(e),kind:"leader",state:"no_leader",subject:"",detail:a}}var ur=[["leader","leader_elected,leader_transferred"],["node","node_joined,node_lost,node_stopped,node_back,node_left,agent_restarted,agent_crashed,version_changed"],["problem","problem_started,problem_ended"],["cluster","format_raised,clock_set,backup_restored"]];function cm({from:e,to:n,problem:r,text:s,kind:a},i){return i==="problem"?`${L(r??"")}: ${s}`:a==="agent_crashed"?o(`Restarted after a crash, a kill or a power cut
在崩溃、被强制终止或断电后重新启动`):e?n?`${e} → ${n}`:a==="backup_restored"?o(`Backup of {from}
{from} 的备份`,{from:e}):o(`Previously {from}
此前为 {from}`,{from:e}):""}function mm(e){let{seq:n,at:r,kind:s,node:a="",namespace:i,job:l,more:c=0,more_nodes:m=[]}=e,p=ur.find(([,g])=>g.split(",").includes(s))?.[0]??"cluster",d=c>0&&o(`Other workers: {more} ({names})
另有 {more} 个工作节点（{names}）`,{more:c,names:m.join(", ")+(c>m.length?", …":"")}),u=[cm(e,p),d].filter(Boolean).join(" · ");return{id:`history ${n}`,at:F(r),kind:p,state:s,subject:a,detail:u,job:i&&l?k({namespace:i,job:l}):void 0}}var dm=()=>[{title:o(`Time
时间`),width:be,cell:({at:e,job:n})=>t(_,{at:e,job:n})},{title:o(`Kind
类型`),width:110,show:"minor",cell:({kind:e})=>L(e)},{title:o(`Event
事件`),width:170,cell:({state:e})=>t(R,{state:e})},{title:o(`Subject
对象`),share:16,cell:({subject:e,job:n})=>n?t(Be,{id:n}):e?t(ft,{names:[e]}):t(ge,{})},{title:o(`Details
详情`),cell:({subject:e,job:n,detail:r})=>t(E,{text:[n&&e,r].filter(Boolean).join(" · "),job:n})},{title:o(`Run
运行`),width:134,show:"minor",cell:({run:e})=>t(Y,{id:e})}],pm="draining,maintenance,standby,faulty";function um(){let e=ur.find(([d])=>d===y("kind"))?.[1],n=x(C("/v1/cluster-events",{kinds:e,per_page:1e3}),{on:["leader","node"],every:5e3}),r=x("/v1/outages",{on:["leader"],every:1e4}),s=x("/v1/nodes?role=server&per_page=1000",{on:["node"]}),a=x(`/v1/nodes?role=worker&state=${pm}&per_page=1000`,{on:["node"]}),i=x("/v1/notifications?namespace=*&per_page=1000",{on:["notification"]}),l=[n,r,s,a,i],[c]=[n.data,r.data,i.data].sort((d,u)=>F(u?.incomplete?.complete_from)-F(d?.incomplete?.complete_from)),m=[...n.data?.items.map(mm)??[],...gs.value,...r.data?.items.map(lm)??[],...[s,a].flatMap(({data:d})=>d?.items??[]).filter(d=>ys(d.set_status,d)).map(d=>bs(d,d.set_status)),...i.data?.items.map(d=>ws(d))??[]],p=[...new Map(m.map(d=>[d.id,d])).values()].filter(({kind:d})=>!y("kind")||d===y("kind")).sort((d,u)=>u.at-d.at);return t($,{title:o(`Events
事件`),fill:!0,children:[t(ae,{children:[t(Me,{name:"kind",label:o(`Kind
类型`),all:o(`Any kind
所有类型`),words:[...ur.map(([d])=>d),"notification"]}),t("span",{class:"muted",children:o(`Delivered notifications and earlier drains appear only if this tab has seen them.
已送达的通知和较早的排空操作仅在本标签页观察到时才会显示。`)})]}),t(ce,{of:l.find(({error:d})=>d)??{}}),t(me,{of:c}),t(J,{main:!0,label:o(`Events
事件`),columns:dm(),rows:l.every(({data:d,error:u})=>d??u)?p:void 0,keyOf:({id:d})=>d,empty:o(`There are no events.
没有事件。`)})]})}function ho({namespace:e,name:n}){let r=k({namespace:e,name:n});return t("a",{class:"name",href:C("/ui/executors",{ns:e,app:n}),title:r,children:t(Ne,{id:r})})}var fm=e=>({verb:o(`Delete
删除`),dangerous:!0,body:t("p",{children:o(`The app's executors can no longer register. An app cannot be deleted while a job or a run calls it.
该应用的执行器将无法再注册。仍被作业或运行调用的应用不能删除。`)}),targets:[{name:K(k(e)),requires:{to:"administer"},perform:()=>D("DELETE",C(`/v1/executor-apps/${encodeURIComponent(e.name)}`,{namespace:e.namespace}))}]});function hm({app:e}){return e.token_missing?t(R,{state:"missing",children:o(`token missing
缺少令牌`)}):e.executors>0?t(R,{state:"ok"}):t(R,{state:"degraded",children:o(`no executor
没有执行器`)})}var gm=()=>[{title:o(`App
应用`),cell:e=>t(ho,{...e})},{title:o(`State
状态`),width:150,cell:e=>t(hm,{app:e})},{title:o(`Executors
执行器`),width:100,cell:e=>A(e.executors)},{title:o(`Running
运行中`),width:90,show:"minor",cell:e=>A(e.running)},{title:o(`Networks
网段`),show:"minor",cell:e=>t(E,{text:e.networks.join(", ")})},{title:o(`Token secret
令牌所在的机密`),show:"minor",cell:e=>t(E,{text:e.token_secret})},{...tt(e=>[fm(e)]),width:90}],bm=()=>[{title:o(`Address
地址`),cell:({address:e})=>t(E,{text:e})},{title:o(`Running
运行中`),width:90,cell:({running:e})=>A(e)},{title:o(`App
应用`),cell:({namespace:e,app:n})=>t(ho,{namespace:e,name:n})},{title:o(`Registered
注册时间`),width:be,cell:e=>t(_,{at:e.registered_at})}];function ym(){return t(z,{children:[t("p",{children:o(`There are no executor apps. To connect an application:
没有执行器应用。接入应用的步骤：`)}),t("p",{children:o(`1. Set xxl_job_listen on the servers, and store the app's access token as a secret.
1. 在服务器上设置 xxl_job_listen，并将应用的访问令牌保存为机密。`)}),t("p",{children:o(`2. As an admin, apply a job file with an executor_app block.
2. 以管理员身份应用包含 executor_app 块的作业文件。`)}),t("p",{children:o(`3. Set the application's XXL-JOB admin address and token, and restart it.
3. 修改应用的 XXL-JOB 调度中心地址和令牌，然后重启应用。`)})]})}function wm(){let e={on:["audit"],every:3e3},n=se("/v1/executor-apps",ze(),e),r=se("/v1/executors",{...ze(),app:y("app")},e,"executors"),s=y("app")&&!n.data?.next_page_token&&n.rows?.filter(({name:a})=>a===y("app"));return t($,{title:o(`Executors
执行器`),children:[t("p",{class:"description",children:o(`Executors are instances of your applications. They run the handlers of xxl-job tasks.
执行器是应用的实例，负责运行 xxl-job 任务的处理器（JobHandler）。`)}),t(et,{children:t(Ae,{name:"app",label:o(`App
应用`)})}),n.data?.items.length===0&&!y("page")?t(ym,{}):t(h,{children:[t(we,{label:o(`Executor apps
执行器应用`),list:s?{...n,rows:s}:n,columns:gm(),keyOf:k,empty:o(`No app matches the filter.
没有符合条件的应用。`)}),t(P,{title:o(`Registered executors
已注册的执行器`),children:t(we,{label:o(`Registered executors
已注册的执行器`),list:r,columns:bm(),keyOf:({namespace:a,app:i,address:l})=>`${a}/${i} ${l}`,empty:o(`No executor is registered. If a server refused one, its log has the reason.
没有已注册的执行器。如果注册被拒绝，服务器的日志中有原因。`)})})]})]})}function ja({name:e,label:n}){let r=q(),s=Tt(y(e),xe()),a=({currentTarget:{value:l}})=>{let c=Tt(`${l}Z`,0);c&&Ue({...Es,[e]:ut(Ts(c,r))})},i=s?Te(s,r).slice(0,16):"";return t("input",{type:"datetime-local",name:e,"aria-label":n,defaultValue:i,onChange:a},`${r} ${fs.value}`)}var Ea=["-1h","-12h","-24h","-7d","-30d"];function Qt({usual:e=""}){let n=y("from")||e,r=y("to")!==""||n!==""&&!Ea.includes(n),s=a=>{let i=Tt(n,xe())||Tt("-24h",xe()),l=c=>ut(Math.ceil(c/6e4)*6e4);G(_t(a==="custom"?{from:l(i),to:l(xe())}:{from:a,to:null}))};return t(h,{children:[t("select",{name:"period","aria-label":o(`Period
时间范围`),value:r?"custom":n,onChange:a=>s(a.currentTarget.value),children:[!e&&t("option",{value:"",children:o(`Any time
不限时间`)}),Ea.map(a=>t("option",{value:a,children:o(`Last {duration}
最近{duration}`,{duration:Z(Ze(a))})},a)),t("option",{value:"custom",children:o(`Custom range
自定义…`)})]}),r&&t("span",{class:"range",children:[t(ja,{name:"from",label:o(`From
从`)}),"–",t(ja,{name:"to",label:o(`To
到`)})]})]})}var Oa="-24h",fr=3,Da=50;function hr({report:e,filter:n,children:r}){if(e.truncated)return t("span",{children:r});let a={...{ns:y("ns"),job:y("job"),q:y("q"),label:Dt("label")},state:"failed",by:"ended",from:e.from,to:e.to,...n};return t("a",{href:C("/ui/runs",a),children:r})}var Ia=e=>o(`{n} failed run|{n} failed runs
{n} 次失败的运行`,{n:e}),vm=(e,n)=>[{title:o(`State
状态`),width:124,cell:r=>r.failing?t(R,{state:"failing"}):t(R,{state:"ok",children:o(`not failing
未在失败`)})},{title:o(`Failed runs
失败的运行`),width:100,show:"minor",cell:({namespace:r,job:s,runs:a})=>t(hr,{report:e,filter:{failure_group:n.id,ns:r,job:s},children:A(a)})}];function km({report:e,group:n}){let{id:r,jobs:s,failure:a}=n,i=s.map(k)[0]??"",l=y("open")===r,c=s.filter(({failing:p})=>p).map(na),m=c.length>1&&t(I,{action:{...Gn(c),verb:o(`Retry all failing jobs
重试仍在失败的作业`)}});return t(P,{title:a?t(ht,{of:n,job:i}):o(`No cause was recorded
没有记录原因`),actions:m,class:"failure",children:[t("p",{class:"spaced muted",children:[t(hr,{report:e,filter:{failure_group:r},children:Ia(n.runs)}),t("span",{children:o(`{n} job|{n} jobs
{n} 个作业`,{n:s.length})}),n.runs>1&&t("span",{children:[t(_,{at:n.first_at})," – ",t(_,{at:n.last_at})]}),a?.kind==="exit"?n.error_line&&t(E,{cause:a,job:i}):t("span",{class:"error-line",children:n.error_line})]}),t(oa,{jobs:l?s:s.slice(0,fr),more:vm(e,n)}),s.length>fr&&t("div",{class:"card-foot",children:t("button",{class:"link","aria-expanded":l,onClick:()=>G(j({open:l?null:r})),children:l?o(`Show fewer
收起`):o(`Show {n} more
显示其余 {n} 项`,{n:s.length-fr})})})]})}function xm({report:e}){let n=Pe("groups")||Da;return t(h,{children:[t(me,{of:e}),e.truncated&&t(v,{tone:"warn",children:o(`Only the newest {n} failures are counted. Choose a shorter period for the others.
只统计了最近的 {n} 次失败。请选择更短的时段以查看其余的失败。`,{n:e.runs})}),e.runs===0&&t(z,{children:e.incomplete?o(`None of the stored records match.
已保存的记录中没有匹配项。`):o(`No run has failed in this period.
此时段内没有失败的运行。`)}),e.groups.slice(0,n).map(r=>t(km,{report:e,group:r},r.id)),e.groups.length>n&&t("button",{onClick:()=>G(j({groups:n+Da})),children:o(`Show more causes
显示更多原因`)})]})}function Tm(){let e=C("/v1/failures",{...Le(),from:y("from")||Oa,to:y("to")}),n=x(e,{on:["run"]}),r=n.data,s=!!r?.runs&&t("span",{class:"spaced muted",children:[t(hr,{report:r,children:Ia(r.runs)}),o(`{n} cause|{n} causes
{n} 种原因`,{n:r.groups.length})]});return t($,{title:o(`Failures
失败`),aside:s,children:[t(ae,{children:[t(Ye,{}),t(Qt,{usual:Oa})]}),t(M,{of:n,children:a=>t(xm,{report:a})})]})}var Qe=(e=[],n,r)=>e.map((s,a)=>a===n?{...s,...r}:s),Ke=(e=[],n)=>e.filter((r,s)=>s!==n),Kt=(e=[],n,r)=>[...e.filter(s=>s!==n),...r?[n]:[]];function go(e,n=[]){let r=n.length+1;for(;n.some(({name:s})=>s===`${e}${r}`);)r++;return`${e}${r}`}function Ja({tasks:e=[],notify:n=[]},r=""){let s=JSON.stringify([e,n]);return s.includes(`tasks.${r}.output`)||s.includes(`tasks.${r}.body`)}function Ma(e,n,r){let s=a=>a===""&&!n?r:a;return{...e,schedules:e.schedules?.map(a=>({...a,timezone:s(a.timezone)}))}}function gr(e,n,r){let s=e.tasks?.[n]?.name,a=l=>l===s?r:l,i=e.tasks?.map(l=>({...l,depends_on:l.depends_on&&[...new Set(l.depends_on.flatMap(c=>a(c)??e.tasks?.[n]?.depends_on??[]))],shards:l.shards&&{...l.shards,items_from:a(l.shards.items_from)}}));return{...e,tasks:r===void 0?Ke(i,n):Qe(i,n,{name:r}),output_from:a(e.output_from),notify:e.notify?.filter(({task:l})=>r!==void 0||l!==s).map(l=>({...l,task:a(l.task),params_from:a(l.params_from)}))}}var Cm={exec:{process:!0},shell:{process:!0,script:!0},podman:{process:!0,image:!0},http:{request:!0},"xxl-job":{handler:!0}},bt=e=>Cm[e||"exec"]??{};function Ba(e,n,r){let{process:s,script:a,image:i,request:l,handler:c}=bt(n);return{driver:n,command:s?e.command:void 0,args:s&&!a?e.args:void 0,env:s?e.env:void 0,user:s?e.user??r:void 0,shell:void 0,http:l?{url:""}:void 0,handler:c?{app:"",name:""}:void 0,shards:e.shards?.per_executor?void 0:e.shards,container:i?{image:""}:void 0}}var bo=({handler:e,shards:n})=>n?.per_executor?"broadcast":e?.routing||"round_robin";function za({handler:e,shards:n},r){return r==="broadcast"?{handler:{...e,routing:void 0},shards:{...n,per_executor:!0}}:{handler:{...e,routing:r},shards:n?.per_executor?void 0:n}}function qa({name:e,driver:n,command:r,http:s,container:a,handler:i}){return i?!e||!i.app||!i.name:!e||!(bt(n).process&&!a?r:s?.url??a?.image??!0)}function Wa(e,n){let r=new Set(n?.tasks?.map(({command:a})=>a)),s=({driver:a,command:i})=>bt(a).script&&i?.includes(`
`)&&!r.has(i)?i.replace(/\n?$/,`
`):i;return{...e,tasks:e.tasks?.map(a=>({...a,command:s(a)}))}}var Va=e=>e.split(/[,，]/).map(n=>n.trim()).filter(Boolean);function Ha({operator:e="=",value:n="",values:r=[]}){if(e!=="="&&e!=="in")return;let s=e==="in"?r:[n];return s.every(a=>Va(a)[0]===a)?s:void 0}function br(e){let n=Va(e);return n.length===1?{operator:void 0,value:n[0],values:void 0}:{operator:"in",value:void 0,values:n}}var Ua=({overlap_by:e=[],schedules:n=[]},r="")=>e.includes(r)||n.some(({params:s={}})=>Object.hasOwn(s,r));function yr({add:e=[],mute:n=[]},r,s){return e.includes(s)||r.includes(s)&&!n.includes(s)&&!n.includes("all")}function Ga(e=[],n,r,s,a){let i=e.find(m=>m.name===n)??{name:n},l={...i,add:Kt(i.add,s,!1),mute:Kt(i.mute,s,!1)};return yr(l,r,s)!==a&&l[a?"add":"mute"].push(s),(e.includes(i)?e.map(m=>m===i?l:m):[...e,l]).filter(({add:m,mute:p,after_failures:d})=>!!m?.length||!!p?.length||!!d)}function Qa(e,n){let r=new Map,s="job";for(let a of e.split(`
`).slice(0,Math.max(0,n))){let i=/^ {2}(\w+) (".*" )?\{$/.exec(a)?.[1];i&&(s=`${i} ${r.get(i)??0}`,r.set(i,(r.get(i)??0)+1))}return s}var wr=/^([\s("[{]|[!-]?\w+[\s.(]|(params|tasks|secrets)\[")/,_m=e=>/^[-\w/\P{ASCII}]+(\.[-\w/\P{ASCII}]+)*$/u.test(e)&&new TextEncoder().encode(e).length<=256;function Sm(e,n){let r=["{"];for(let s=n;s<e.length;s++){let a=e.charAt(s);if(r.at(-1)!=='"'){if((a==="{"||a==='"')&&r.push(a),a==="}"&&r.pop(),r.length===0)return s}else a==='"'?r.pop():a==="\\"?s++:a==="{"&&e[s-1]==="$"&&e[s-2]!=="$"&&r.push(a)}return-1}function vr(e,n,r=[]){let s="";for(let a=e;;){let i=a.search(/(?<!\$)\$\{/);if(i<0)return s+a;if(s+=a.slice(0,i),a=a.slice(i+2),n&&!wr.test(a)){s+="$${";continue}let l=Sm(a,0);if(l<0)return;s+=`\${${Pm(a.slice(0,l).trim(),r)}}`,a=a.slice(l+1)}}function Pm(e,n){let r=n.findIndex(s=>s.source===e);return r>=0?`expr.${r}`:_m(e)?e:`expr.${n.push({source:e})-1}`}function Rm(e,n,r=[]){return e.split(/((?<!\$)\$\$\{|(?<!\$)\$\{[^}]*\})/).reduceRight((s,a,i)=>{if(i%2===0)return a+s;if(a==="$${")return(n&&!wr.test(s)?"${":a)+s;let l=r[Number(/^\$\{expr\.(\d+)\}$/.exec(a)?.[1])]?.source??a.slice(2,-1);return`\${${n&&!wr.test(l)?" ":""}${l}}${s}`},"")}function Ka(e,n){let{command:r,args:s,env:a,http:i,container:l,handler:c}=e,m=p=>p&&n(p,!1);return{...e,command:r&&n(r,!!bt(e.driver).script),args:s?.map(p=>n(p,!1)),env:a&&Object.fromEntries(Object.entries(a).map(([p,d])=>[p,n(d,!1)])),http:i&&{...i,url:m(i.url),body:m(i.body)},container:l&&{...l,image:m(l.image)},handler:c&&{...c,params:m(c.params)}}}var Za=e=>({...e,tasks:e.tasks?.map(n=>Ka(n,(r,s)=>Rm(r,s,n.exprs)))});function Xa(e){let n=e.tasks?.map(r=>{let s=[...r.exprs??[]],a=Ka(r,(i,l)=>vr(i,l,s)??i);return s.length>0?{...a,exprs:s}:a});return{...e,tasks:n}}H(["off","已关闭"]);var Zt=ps(0);function X({label:e,value:n,onChange:r,error:s,hint:a=s,rows:i,wide:l,type:c="text",...m}){let p=Tn(),d=s!==void 0;_e(()=>{if(d)return Zt.value++,()=>{Zt.value--}},[d]);let u={...m,id:p,value:n??"",spellcheck:!1,autocomplete:"off",autocapitalize:"off","aria-invalid":d,"aria-describedby":a&&`${p}-hint`,onInput:g=>r(g.currentTarget.value)};return t("div",{class:l??i?"field wide":"field",children:[t("label",{for:p,children:e}),i?t("textarea",{...u,class:"mono",rows:Math.min(20,Math.max(i,u.value.split(`
`).length))}):t("input",{...u,type:c}),a&&t("small",{id:`${p}-hint`,children:a})]})}function nt({script:e=!1,rows:n,error:r,...s}){let a=s.value??"",i=vr(a,e)===void 0;return t(X,{...s,rows:n??(a.includes(`
`)?1:void 0),error:i?o("Close the reference with }, or write $${ for the characters themselves.\n请用 } 结束引用；如需这些字符本身，请写 $${。"):r})}function qe({label:e,name:n,value:r,options:s,onChange:a}){let i=Object.entries(r in s?s:{...s,[r]:r});return t(ne,{label:e,name:n,value:r,options:i,onChange:l=>a(l.currentTarget.value)})}function We({label:e,checked:n=!1,onChange:r}){return t(Ce,{label:e,checked:n,onChange:s=>r(s.currentTarget.checked)})}function Xt({label:e,children:n}){return t("div",{class:"field wide",role:"group","aria-label":e,children:[e,t("div",{class:"checks",children:n})]})}var Ya=[86400,3600,60,1];function $t({label:e,name:n,value:r,placeholder:s,onChange:a}){let[{amount:i,unit:l},c]=T(()=>{let d=Ze(r??"")/1e3,u=d?Ya.find(g=>d%g===0)??1:60;return{amount:d?String(d/u):"",unit:u}}),m=(d,u)=>{c({amount:d,unit:u}),a(Number(d)?`${(Number(d)*u).toFixed(3)}s`:void 0)},p=[o(`days
天`),o(`hours
小时`),o(`minutes
分钟`),o(`seconds
秒`)];return t("div",{class:"field",children:[e,t("div",{class:"amount",children:[t("input",{type:"number",name:n,min:0,step:"any","aria-label":e,placeholder:s,value:i,onInput:d=>m(d.currentTarget.value,l)}),t("select",{name:`${n}-unit`,"aria-label":o(`Unit of: {field}
{field}的单位`,{field:e}),value:l,onChange:d=>m(i,Number(d.currentTarget.value)),children:Ya.map((d,u)=>t("option",{value:d,children:p[u]},d))})]})]})}function kr({of:e}){return t(h,{children:[...new Set(e.map(({summary:n,detail:r})=>r||n))].map(n=>t(v,{tone:"bad",children:t("span",{lang:"en",children:n})},n))})}function De({title:e,problems:n=[],onRemove:r,children:s}){return t("div",{class:"item",role:"group","aria-label":e,children:[s,t(kr,{of:n}),r&&t("button",{type:"button",class:"link remove","aria-label":`${o(`Remove
移除`)} ${e}`,onClick:r,children:o(`Remove
移除`)})]})}function ei({spec:e,change:n,problemsOf:r}){let s=x(C("/v1/receivers",{namespace:e.namespace,per_page:1e3}),{on:["audit"]}),a={failure:o(`A run fails
运行失败`),recovered:o(`The job recovers
作业恢复`),missed:o(`A run is missed
错过运行`),late:o(`A run is late
运行延迟`),success:o(`A run succeeds
运行成功`)},i=({items:l})=>{let c=l.filter(m=>!m.spec.every);return c.length===0?t(z,{children:o(`This namespace has no receivers.
此命名空间没有接收方。`)}):c.map(({spec:{name:m,kind:p,on:d=[]}})=>{let u=e.receivers?.findIndex(g=>g.name===m)??-1;return t(De,{title:m,problems:r(`receiver ${u}`),children:t(Xt,{label:o(`Notify {name} ({kind}) when:
在以下情况通知 {name}（{kind}）：`,{name:m,kind:p}),children:Object.entries(a).map(([g,f])=>t(We,{label:f,checked:yr(e.receivers?.[u]??{},d,g),onChange:b=>n({receivers:Ga(e.receivers,m,d,g,b)})},g))})},m)})};return t(P,{title:o(`Alerts
告警`),actions:t(I,{action:eo(e.namespace)}),children:t(M,{of:s,children:i})})}function Am(e=""){if(/^\w+$/.test(e))return o(`Scripts read it as {variable}.
脚本中通过 {variable} 读取。`,{variable:`$ROTA_PARAM_${e.toUpperCase()}`})}function ti({spec:e,change:n,problemsOf:r}){let{params:s=[]}=e,a=()=>n({params:[...s,{name:go("param",s),default:""}]}),i={"":o(`Text
文本`),number:o(`Number
数字`),bool:o(`True or false
布尔值`)};return t(P,{title:o(`Parameters
参数`),actions:t("button",{onClick:a,children:o(`Add a parameter
添加参数`)}),children:[s.length===0&&t(z,{children:o(`A parameter is a value that you can set when you start the job.
参数是启动作业时可以设置的值。`)}),s.map((l,c)=>{let m=d=>n({params:Qe(s,c,d)}),p=Ua(e,l.name)&&s.filter(({name:d})=>d===l.name).length===1;return t(De,{title:`${o(`Parameter
参数`)} ${c+1}`,problems:r(`param ${c}`),onRemove:p?void 0:()=>n({params:Ke(s,c)},!0),children:[t(X,{label:o(`Parameter name
参数名称`),name:"param",value:l.name,readOnly:p,hint:p?o(`A schedule or overlap_by uses it, so it can only be renamed as HCL.
计划或 overlap_by 使用了此参数，只能在 HCL 中重命名。`):Am(l.name),onChange:d=>m({name:d})}),t(qe,{label:o(`Type
类型`),name:"type",value:l.type==="string"?"":l.type??"",options:i,onChange:d=>m({type:d})}),!l.required&&t(X,{label:o(`Default value
默认值`),name:"default",value:l.default,onChange:d=>m({default:d})}),t(X,{label:o(`Description
描述`),name:"param-description",wide:!0,value:l.description,onChange:d=>m({description:d})}),t(We,{label:o(`Required
必填`),checked:l.required,onChange:d=>m({required:d,default:d?void 0:""})})]},c)})]})}var dn="label.",ni=({id:e,of:n})=>t("datalist",{id:e,children:[...new Set(n)].sort().map(r=>t("option",{value:r},r))});function Lm({rule:e,change:n}){let r=Tn(),s=x("/v1/nodes?per_page=1000").data?.items??[],a=Ha(e),[i,l]=T(a?.join(", ")),{attribute:c=""}=e,m=c.startsWith(dn)?c.slice(dn.length):void 0;if(!a||m===void 0&&c!=="name")return t("p",{class:"wide",children:[t("code",{children:`${c} ${e.operator??"="} ${JSON.stringify(e.values??e.value??"")}`})," ",t("span",{class:"muted",children:o(`This rule can only be edited as HCL.
此规则只能以 HCL 编辑。`)})]});let p=d=>{l(d),n(br(d))};return t(h,{children:[t(qe,{label:o(`Choose nodes by
节点选择方式`),name:"node-attribute",value:m===void 0?"name":dn,options:{name:o(`Name
名称`),[dn]:o(`Label
标签`)},onChange:d=>n({attribute:d})}),m!==void 0&&t(X,{label:o(`Label key
标签的键`),name:"node-label",list:`${r}-keys`,value:m,error:m?void 0:o(`Required
必填`),onChange:d=>n({attribute:dn+d.trim()})}),t(X,{label:m===void 0?o(`Node names
节点名称`):o(`Label values
标签的值`),name:"node-values",list:`${r}-values`,value:i,hint:o(`One or more, separated by commas.
可填写多个，用逗号分隔。`),error:a.length>0?void 0:o(`Required
必填`),onChange:p}),t(ni,{id:`${r}-keys`,of:s.flatMap(({labels:d})=>Object.keys(d??{}))}),t(ni,{id:`${r}-values`,of:s.flatMap(({name:d,labels:u})=>m===void 0?d:u?.[m]??[])})]})}function oi({spec:{constraints:e=[],workspace:n},change:r,problemsOf:s}){let a=()=>r({constraints:[...e,{attribute:"name",...br("")}]});return t(P,{title:o(`Nodes and workspace
节点与工作区`),actions:t("button",{onClick:a,children:o(`Add a node rule
添加节点规则`)}),children:[t("p",{class:"item muted",children:t("span",{class:"wide",children:e.length>0?o(`Each task runs on a node that meets all these rules.
每个任务都在满足以下全部规则的节点上运行。`):o(`Add a rule to choose nodes by name or label.
添加规则即可按名称或标签选择节点。`)})}),e.map((i,l)=>t(De,{title:`${o(`Node rule
节点规则`)} ${l+1}`,problems:s(`constraint ${l}`),onRemove:()=>r({constraints:Ke(e,l)}),children:t(Lm,{rule:i,change:c=>r({constraints:Qe(e,l,c)})},e.length)},l)),t(De,{title:o(`Workspace
工作区`),children:t("div",{class:"field wide",children:[t(We,{label:o(`Share a workspace between the tasks
任务之间共享工作区`),checked:n,onChange:i=>r({workspace:i})}),t("small",{children:o(`Each run gets an empty working directory on one node. Its tasks must run as the same user.
每次运行会在一个节点上获得一个空的工作目录，各任务必须以同一用户运行。`)})]})})]})}var Nm=100;function ri(e){let n=JSON.stringify(e),[r,s]=T({of:"",text:""});oe(()=>{let m=!1,p=()=>{cn(JSON.parse(n)).then(u=>m||s({of:n,text:u}),u=>{m||(s(g=>({...g,of:n,error:W(u)})),En(W(u))&&(d=setTimeout(p,Jt)))})},d=setTimeout(p,Nm);return()=>{m=!0,clearTimeout(d)}},[n]);let{plan:a,error:i,request:l,answered:c}=oo({name:or,text:r.text,variables:""},"");return r.error?{text:r.text,error:r.error,current:r.of===n}:{text:r.text,plan:a,error:i,current:r.of===n&&c===l}}function si({spec:{namespace:e=""},reviewed:{text:n,plan:r,error:s,current:a},base:i,blocked:l,onSaved:c,onDiscard:m}){let[p,d]=T({}),u=r?.jobs[0],g=i===0&&u!==void 0&&u.action!=="create",f=l||(g?o(`A job with this name already exists. Choose another name.
已存在同名作业，请换一个名称。`):""),b=async()=>{!r||!u||(d({busy:!0}),await io(r,[{job:u.job,version:i}]),An(),c())},w=t(jn,{class:"primary save",off:!a||!r||!ln(r)||f!==""||p.busy,denied:Re({to:"apply",namespace:e}),onClick:()=>{b().catch(S=>d({error:W(S).message}))},children:o(`Save
保存`)});return t("div",{class:"stack review",children:[t(P,{title:o(`Planned changes
保存后的效果`),actions:w,children:t("div",{class:"plan",tabIndex:0,role:"group","aria-label":o(`Planned changes
保存后的效果`),"aria-busy":!a,children:[p.error&&t(v,{tone:"bad",children:p.error}),f&&t(z,{children:f}),!f&&s&&(s.diagnostics.length>0?t(kr,{of:s.diagnostics}):t(v,{tone:"bad",children:s.message})),!f&&r&&t(ao,{plan:r})]})}),t(P,{title:o(`Job file
作业文件`),actions:m&&t("button",{onClick:m,children:o(`Discard changes
放弃修改`)}),children:t("pre",{tabIndex:0,role:"group","aria-label":o(`Job file
作业文件`),children:n})})]})}var yo=["MON","TUE","WED","THU","FRI","SAT","SUN"],$m=/^([0-5]?\d) ([01]?\d|2[0-3]) (\*|[12]?\d|3[01]) \* (\*|(?:(?:MON|TUE|WED|THU|FRI|SAT|SUN),?)+)$/;function ai({cron:e="",every:n,at:r}){let[s,a="0",i="9",l="*",c="*"]=$m.exec(e)??[],m={time:`${i.padStart(2,"0")}:${a.padStart(2,"0")}`,days:c==="*"?yo.slice(0,5):c.split(","),day:l==="*"?"1":l};return n||r?{...m,repeat:n?"interval":"at"}:!s||l!=="*"&&c!=="*"?{...m,repeat:"cron"}:{...m,repeat:c!=="*"?"weekly":l!=="*"?"monthly":"daily"}}function ii(e,{time:n,days:r,day:s}){let[a=0,i=0]=n.split(":").map(Number),l=e==="monthly"?s:"*",c=e==="weekly"?yo.filter(m=>r.includes(m)).join():"*";return n&&l&&c?`${i} ${a} ${l} * ${c}`:""}var Fm=["UTC",...Intl.supportedValuesOf("timeZone")],xr=()=>({cron:"0 9 * * *",timezone:""}),Tr=Intl.DateTimeFormat().resolvedOptions().timeZone;function ci({timezone:e,namespace:n=""}){let{data:r,error:s}=x(C("/v1/defaults",{per_page:1e3})),a=r?.items.find(i=>i.namespace===(n||"default"));return{zone:e??a?.timezone,unknown:r?"":s?.message??o(`Loading…
加载中…`)}}var li=e=>[e.only_on,e.blackout,e.jitter,e.not_before,e.not_after,e.day_match].some(Boolean);function jm({spec:e,schedule:n,zone:r}){let{cron:s}=n,a={expr:s,tz:r,n:3,lang:ue.value,job:e.name,namespace:e.namespace},{data:i}=x(s?C("/v1/cron",a):null);return t("p",{class:"wide upcoming",role:"status",children:[i&&t("strong",{children:`${i.words} (${i.timezone})`}),li(n)&&o(`A calendar or other settings of this schedule change its times. The plan lists them.
此计划的日历或其他设置会改变触发时间，实际时间见变更预览。`),!li(n)&&i?.times.map(({time:l})=>t("span",{class:"ticking",children:Ds(Date.parse(l),It(i.timezone))},l))]})}function Em({schedule:e,zone:n,change:r}){let[{repeat:s,...a},i]=T(()=>ai(e)),l=(m,p=s)=>{i({...a,...m,repeat:p});let d=p==="cron"?e.cron??"":ii(p,{...a,...m}),u={at:void 0,every:void 0,from:void 0,cron:void 0};r(p==="interval"?{...u,every:"1h",day_match:void 0}:{...u,cron:d})},c={daily:o(`Every day
每天`),weekly:o(`Every week
每周`),monthly:o(`Every month
每月`),interval:o(`At an interval
按固定间隔`),cron:o(`Cron expression
Cron 表达式`),...s==="at"&&{at:o(`At fixed times
在指定时间`)}};return t(h,{children:[t(qe,{label:o(`Repeat
重复`),name:"repeat",value:s,options:c,onChange:m=>l({},m)}),s==="monthly"&&t(X,{label:o(`Day of the month
每月几号`),name:"day",type:"number",value:a.day,onChange:m=>l({day:m})}),["daily","weekly","monthly"].includes(s)&&t(X,{label:o(`Time of day
时间`),name:"time",type:"time",value:a.time,onChange:m=>l({time:m})}),s==="interval"&&t($t,{label:o(`Interval
间隔`),name:"every",value:e.every,onChange:m=>r({every:m})}),s==="cron"&&t(X,{label:o(`Expression
表达式`),name:"cron",placeholder:"*/15 9-17 * * MON-FRI",value:e.cron,onChange:m=>r({cron:m})}),t(X,{label:o(`Time zone
时区`),name:"timezone",list:"zones",placeholder:n,value:e.timezone,onChange:m=>r({timezone:m})}),s==="weekly"&&t(Xt,{label:o(`Days of the week
星期`),children:yo.map((m,p)=>t(We,{label:Pt(`2024-01-0${p+1}`,{weekday:"short"}),checked:a.days.includes(m),onChange:d=>l({days:Kt(a.days,m,d)})},m))})]})}function mi({spec:e,change:n,problemsOf:r,inherited:s}){let a=({timezone:c})=>c?.length?c:s??(c===""?Tr:"UTC"),{schedules:i=[]}=e,l=t("button",{onClick:()=>n({schedules:[...i,xr()]}),children:o(`Add a schedule
添加计划`)});return t(P,{title:o(`Schedule
计划`),actions:l,children:[i.length===0&&t(z,{children:o(`The job has no schedule.
此作业没有计划。`)}),i.map((c,m)=>t(De,{title:`${o(`Schedule
计划`)} ${m+1}`,problems:r(`schedule ${m}`),onRemove:()=>n({schedules:Ke(i,m)},!0),children:[t(Em,{schedule:c,zone:a(c),change:p=>n({schedules:Qe(i,m,p)})}),c.params&&t("div",{class:"wide",children:[o(`Parameters
参数`)," ",t(Xe,{of:c.params})]}),c.cron&&t(jm,{spec:e,schedule:c,zone:a(c)})]},m)),t("datalist",{id:"zones",children:Fm.map(c=>t("option",{value:c},c))})]})}var Cr=()=>({round_robin:o(`Round robin
轮询`),failover:o(`Failover
故障转移`),least_busy:o(`Least busy
最空闲`),consistent_hash:o(`Consistent hash
一致性哈希`),broadcast:o(`Broadcast
分片广播`)});function di({job:{namespace:e,spec:n}}){let r=n?.tasks.flatMap(s=>s.handler?{...s.handler,task:s.name,routing:bo(s)}:[]);return r?.length?t(J,{label:o(`Handler
处理器`),rows:r,columns:[{title:o(`Task
任务`),show:"minor",cell:({task:s})=>t(E,{text:s})},{title:o(`Handler
处理器`),cell:({name:s})=>t(E,{text:s})},{title:o(`App
应用`),cell:({app:s})=>t(ho,{namespace:e,name:s})},{title:o(`Parameters
参数`),cell:({params:s})=>s?t("code",{title:s,children:s}):t(ge,{})},{title:o(`Routing
路由策略`),width:150,cell:({routing:s})=>Cr()[s]??s}],keyOf:({task:s})=>s,empty:""}):null}var pi=/^[\p{L}\p{N}][\p{L}\p{M}\p{N}._-]*$/u;function Om([e,n],r){let s=/^\$\{secrets\.([^}]+)\}$/.exec(n)?.[1];return{name:e,value:s??n,secret:s!==void 0,key:r}}function ui({task:e,change:n}){let[r,s]=T(()=>Object.entries(e.env??{}).map(Om)),a=l=>{s(l);let c=l.filter(({name:m,value:p,secret:d})=>m&&(!d||pi.test(p)));n({env:Object.fromEntries(c.map(({name:m,value:p,secret:d})=>[m,d?`\${secrets.${p}}`:p]))})},i=()=>s([...r,{name:"",value:"",secret:!1,key:(r.at(-1)?.key??0)+1}]);return t(h,{children:[r.map(({name:l,value:c,secret:m,key:p},d)=>{let u=w=>a(Qe(r,d,w)),g=m?X:nt,f=l?r.slice(0,d).some(w=>w.name===l):c!=="",b=m&&l!==""&&!pi.test(c);return t("div",{class:"wide row",children:[t(X,{label:o(`Variable
变量`),name:"env",value:l,error:f?o(`Each variable needs its own name.
变量名称不能为空或重复。`):void 0,onChange:w=>u({name:w})}),t(g,{label:m?o(`Name of the secret
机密名称`):o(`Value
值`),name:"env-value",value:c,error:b?o(`Enter the name of a secret.
请输入机密的名称。`):void 0,onChange:w=>u({value:w})}),t(We,{label:o(`From a secret
取自机密`),checked:m,onChange:w=>u({secret:w})}),t("button",{class:"link",onClick:()=>a(Ke(r,d)),children:o(`Remove
移除`)})]},p)}),t("p",{class:"wide",children:t("button",{class:"link",onClick:i,children:o(`Add an environment variable
添加环境变量`)})})]})}var fi=()=>pt.value?.as?.[0],_r=e=>({name:e,driver:"shell",user:fi()}),wo=({driver:e})=>bt(e).process;function Dm({task:{args:e=[]},change:n}){return t(h,{children:[e.map((r,s)=>t("div",{class:"wide row",children:[t(nt,{label:o(`Argument {n}
命令行参数 {n}`,{n:s+1}),name:"arg",value:r,onChange:a=>n({args:e.with(s,a)})}),t("button",{class:"link",onClick:()=>n({args:Ke(e,s)},!0),children:o(`Remove
移除`)})]},s)),t("p",{class:"wide",children:t("button",{class:"link",onClick:()=>n({args:[...e,""]}),children:o(`Add an argument
添加命令行参数`)})})]})}function Im({task:e,change:n}){let{handler:r,shards:s}=e,a=l=>n({handler:{...r,...l}}),i=Cr();return s&&!s.per_executor&&delete i.broadcast,t(h,{children:[t(X,{label:o(`App
应用`),name:"app",value:r?.app,onChange:l=>a({app:l})}),t(X,{label:o(`Handler
处理器`),name:"handler",value:r?.name,onChange:l=>a({name:l})}),t(qe,{label:o(`Routing
路由策略`),name:"routing",value:bo(e),options:i,onChange:l=>n(za(e,l))}),t(nt,{label:o(`Parameters
参数`),name:"params",rows:2,value:r?.params,onChange:l=>a({params:l})})]})}function Jm({task:e,change:n}){let{http:r,container:s}=e,a={name:"command",value:e.command,onChange:i=>n({command:i})};if(r){let i=Object.fromEntries(["POST","PUT","PATCH","DELETE","GET"].map(l=>[l,l]));return t(h,{children:[t(qe,{label:o(`Method
请求方法`),name:"method",value:r.method??"",options:{"":o(`Default
默认`),...i},onChange:l=>n({http:{...r,method:l}})}),t(nt,{label:"URL",name:"url",wide:!0,value:r.url,onChange:l=>n({http:{...r,url:l}})}),t(nt,{label:o(`Request body
请求体`),name:"body",rows:2,value:r.body,onChange:l=>n({http:{...r,body:l}})}),t(X,{label:o(`Expected response
预期响应`),name:"expected-body",wide:!0,rows:r.expected_body?.includes(`
`)?1:void 0,hint:o(`Optional. A regular expression that must match a part of the response's body.
可选。响应正文中必须有内容匹配此正则表达式。`),value:r.expected_body,onChange:l=>n({http:{...r,expected_body:l||void 0}})})]})}return e.handler?t(Im,{task:e,change:n}):bt(e.driver).script?t(nt,{...a,script:!0,label:o(`Script
脚本`),rows:3}):wo(e)?t(h,{children:[s&&t(nt,{label:o(`Image
镜像`),name:"image",wide:!0,value:s.image,onChange:i=>n({container:{...s,image:i}})}),t(nt,{...a,label:o(`Program
程序`),wide:!0}),t(Dm,{task:e,change:n})]}):t("p",{class:"wide muted",children:o(`The settings of this type of task can only be edited as HCL.
此类任务的设置只能以 HCL 编辑。`)})}function Mm({task:e,change:n}){let{retry:r}=e,s=a=>n({retry:a?{...r,attempts:Math.trunc(Number(a))}:void 0});return t(h,{children:[t($t,{label:o(`Timeout
超时`),name:"timeout",value:e.timeout,onChange:a=>n({timeout:a})}),t(X,{label:o(`Attempts, including the first
尝试次数（含首次）`),name:"attempts",type:"number",value:r?.attempts?.toString(),onChange:s}),(r?.attempts??0)>1&&t($t,{label:o(`Wait before the first retry
首次重试前等待`),name:"backoff",value:r?.backoff,onChange:a=>n({retry:{...r,backoff:a}})})]})}function Bm({spec:e,change:n,at:r}){let[s,a]=T(e.tasks?.[r]?.name??""),i=d=>d!==""&&!e.tasks?.some((u,g)=>g!==r&&u.name===d),l=d=>{a(d),i(d)&&n(gr(e,r,d))},[c]=T(Ja(e,s)),m=s===e.tasks?.[r]?.name?void 0:o(`Each task needs its own name.
任务名称不能为空或重复。`),p=c?o(`Its output is used, so it can only be renamed as HCL.
它的输出被引用，因此只能以 HCL 重命名。`):m;return t(X,{label:o(`Task name
任务名称`),name:"task",value:s,readOnly:c,hint:p,error:m,onChange:l})}var zm=["${params.NAME}","${run.id}","${shard.index}","${tasks.NAME.output}",'${secret("NAME")}'],qm=()=>t("p",{class:"references muted",children:[o(`Commands, arguments, URLs and values can contain references, as in HCL:
命令、参数、URL 和值中可以使用引用，写法与 HCL 相同：`)," ",t("code",{children:zm.join(" ")}),t("br",{}),o("Write $${ for a literal ${. In a script, shell variables such as $HOME need no escape, even with braces.\n如需字面的 ${，请写 $${。在脚本中，$HOME 等 shell 变量即使带花括号也无需转义。")]});function hi({spec:e,change:n,problemsOf:r}){let{tasks:s=[]}=e,a=()=>{let l=s.slice(-1).map(({name:c=""})=>c);n({tasks:[...s,{..._r(go("task",s)),depends_on:l}]})},i={shell:o(`Shell script
Shell 脚本`),exec:o(`Program
程序`),http:o(`HTTP request
HTTP 请求`),podman:o(`Container
容器`),"xxl-job":o(`XXL-JOB handler
XXL-JOB 处理器`)};return t(P,{title:o(`Tasks
任务`),actions:t("button",{onClick:a,children:o(`Add a task
添加任务`)}),children:[t(qm,{}),s.map((l,c)=>{let m=(u,g)=>n({tasks:Qe(s,c,u)},g),p=s.length>1?()=>n(gr(e,c),!0):void 0,d=l.driver||"exec";return t(De,{title:`${o(`Task
任务`)} ${c+1}`,problems:r(`task ${c}`),onRemove:p,children:[t(Bm,{spec:e,change:n,at:c}),t(qe,{label:o(`Type
类型`),name:"driver",value:d,options:d in i?i:{},onChange:u=>m(Ba(l,u,fi()))}),wo(l)&&t(X,{label:o(`Run as user
运行用户`),name:"user",value:l.user,onChange:u=>m({user:u})}),t(Jm,{task:l,change:m},d),wo(l)&&t(ui,{task:l,change:m}),s.length>1&&t(Xt,{label:o(`Starts after
在这些任务之后启动`),children:s.map(({name:u=""},g)=>g!==c&&t(We,{label:u,checked:l.depends_on?.includes(u),onChange:f=>m({depends_on:Kt(l.depends_on,u,f)})},g))}),(wo(l)||(l.http??l.handler))&&t(Mm,{task:l,change:m})]},c)})]})}var Wm=50,Vm=({tasks:e=[]})=>e.length<=Wm&&e.every(({shards:n})=>n?.range?.every(Number.isSafeInteger)??!0);function Hm({spec:e,change:n,problemsOf:r,isNew:s}){let a={"":o(`Default: skip a scheduled run
默认：跳过计划的运行`),forbid:o(`Skip the new run
跳过新的运行`),queue:o(`Start the new run afterwards
等它结束后再运行`),replace:o(`Stop the earlier run
停止上次运行`),allow:o(`Run both
同时运行`)},i={rows:e.description?.includes(`
`)?1:void 0,value:e.description};return t(P,{title:o(`Job
作业`),children:t(De,{title:o(`Job
作业`),problems:r("job"),children:[t(X,{label:o(`Name
名称`),name:"name",readOnly:!s,value:e.name,onChange:l=>n({name:l})}),t(X,{label:o(`Namespace
命名空间`),name:"namespace",readOnly:!s,value:e.namespace,onChange:l=>n({namespace:l})}),t(X,{...i,label:o(`Description
描述`),name:"description",wide:!0,onChange:l=>n({description:l})}),t(qe,{label:o(`If a run is still active
上次运行尚未结束时`),name:"overlap",value:e.overlap??"",options:a,onChange:l=>n({overlap:l})}),t($t,{label:o(`Timeout of a whole run
整次运行的超时`),name:"run-timeout",value:e.timeout,onChange:l=>n({timeout:l})})]})})}function Um({job:e,original:n,reload:r,changed:s}){let a=to(e),[i,l]=T(()=>Cn("sessionStorage",a)),[c,m]=T(0);_e(()=>xt("sessionStorage",a,i),[a,i]);let{spec:p,base:d}=i??n,{zone:u,unknown:g}=ci(p),f=Xa(Ma(Wa(p,n.spec),u,Tr));ds(s,()=>i&&{spec:f,base:d});let b=ri(f),w=lo(e),[S]=w,O=S!==void 0&&(S.version>d||!!S.deleted_at),Q=!p.name||(p.tasks?.some(qa)??!0),de=b.current&&!Q?b.error?.diagnostics??[]:[],pe={spec:p,change:(vt,He)=>{if(He&&Zt.value>0){Ie(o(`Correct the marked fields.
请更正标出的字段。`));return}l((kt=n)=>({...kt,spec:{...kt.spec,...vt}})),He&&m(c+1)},problemsOf:vt=>de.filter(({line:He})=>He>0&&Qa(b.text,He)===vt)},ie=()=>{xt("sessionStorage",a,void 0),r()},Ve=()=>{xt("sessionStorage",a,void 0),Ie(o(`Saved.
已保存。`)),G(je(k(b.plan?.jobs[0]?.job??{namespace:"",name:""})))},ct=O?o(`The job was changed or deleted after you opened it, so this form cannot be saved.
打开表单后，此作业已被修改或删除，因此无法保存。`):"",ke=Zt.value>0?o(`Correct the marked fields.
请更正标出的字段。`):"";return t(h,{children:[t(co,{versions:w,form:!0}),O&&t(v,{tone:"bad",children:[ct," ",t("button",{class:"link",onClick:ie,children:o(`Discard my changes and reload
放弃我的更改并重新加载`)})]}),t("div",{class:"columns uneven job-form",children:[t("div",{class:"stack",children:[t(Hm,{...pe,isNew:d===0}),t(mi,{...pe,inherited:u}),t(hi,{...pe}),t(oi,{...pe}),t(ti,{...pe}),t(ei,{...pe})]},c),t(si,{spec:p,reviewed:b,base:d,blocked:ct||ke||g||(Q?o(`Enter a name for the job, and the work of each task.
请填写作业名称和每个任务要执行的内容。`):""),onSaved:Ve,onDiscard:i&&ie})]})]})}function Gm(e){let{job:n}=e,[r,s]=T({});return oe(()=>{if(!n){s({data:{base:0,spec:{namespace:Nn(),schedules:[xr()],tasks:[_r("main")]}}});return}rr(n).then(({spec:a={},version:i})=>s({data:{spec:Za(a),base:i}}),a=>s({error:W(a)}))},[n]),t(M,{of:r,children:a=>Vm(a.spec)?t(Um,{...e,original:a}):t(v,{tone:"info",children:o(`This job is too large for the form. Edit it as HCL.
此作业太大，无法使用表单。请以 HCL 编辑。`)})})}function Qm({job:e,changed:n}){let r=C("/ui/apply",{job:e});return t("a",{class:"button",href:r,onClick:a=>{if(!n.current)return;if(a.preventDefault(),Zt.value>0){Ie(o(`Correct the marked fields.
请更正标出的字段。`));return}let{spec:i,base:l}=n.current;cn(i).then(c=>{n.current&&(ha({text:c,base:l||void 0}),G(r))},c=>Ie(W(c).message))},children:o(`Edit as HCL
以 HCL 编辑`)})}function Km(){let e=y("job"),[n,r]=T(0),s=te();return t($,{title:e?o(`Edit {job}
编辑 {job}`,{job:K(e)}):o(`New job
新建作业`),actions:t(Qm,{job:e,changed:s}),children:gt.value?t(Gm,{job:e,changed:s,reload:()=>r(n+1)},[gt.value,e,n].join()):t(he,{})})}function gi(e,n){return e.length>0&&t("span",{class:"spaced",children:[...new Set(e)].map(r=>t("a",{href:n(r),children:r},r))})}function bi({namespace:e,spec:n}){let r=n?.schedules?.flatMap(({only_on:a})=>a?.replace(/\.\w+$/,"")??[])??[],s=n?.tasks.flatMap(({pools:a=[]})=>a.map(({name:i})=>i))??[];return[[o(`Calendars
日历`),gi(r,a=>Ot(k({namespace:e,name:a})))],[o(`Pools
资源池`),gi(s,Et)]]}var Zm=250;function Yt({dryRun:e}){let n=te(null),[r,s]=T(),[a,i]=T(!0);return oe(()=>{let l=n.current?.closest("form");if(!l)return;let[c,m]=[0,0],p=async()=>{let u=m,g=l.checkValidity()?await e(new FormData(l)).catch(f=>t(v,{tone:"warn",children:W(f).message})):o(`Fill in the required fields to see a preview.
填写必填项后显示预览。`);u===m&&(s(g),i(!1))},d=()=>{m++,i(!0),clearTimeout(c),c=setTimeout(()=>{p()},Zm)};return p(),l.addEventListener("input",d),()=>{clearTimeout(c),l.removeEventListener("input",d)}},[e]),t("div",{class:"preview",ref:n,"aria-live":"polite","aria-busy":a,children:[t("h3",{children:o(`Preview
预览`)}),r]})}var Sr=["missed","overlap","paused","blackout","calendar","shadow","superseded","restored"],vo=10;function Xm({job:e}){let n=k(e),r=Object.values(e.excluded??{}).reduce((s,a)=>s+a,0);return t("p",{children:[K(n),": ",t(_,{at:e.first,job:n})," – ",t(_,{at:e.last,job:n})," ",r>0&&o(`Times that the schedule excludes: {n}.
被计划排除的时间：{n} 个。`,{n:r})," ",at(e.note??"",n)]})}function Pr(e){let n=s=>e.reduce((a,i)=>a+i[s],0),r=e.flatMap(s=>s.jobs);return t(h,{children:[t("p",{children:[t("strong",{children:o(`{n} run will be queued.|{n} runs will be queued.
将有 {n} 次运行加入队列。`,{n:n("queued")})})," ",n("left_out")>0&&o(`Times left out because they may have run already: {n}.
因可能已运行而略过的时间：{n} 个。`,{n:n("left_out")})]}),r.slice(0,vo).map((s,a)=>t(Xm,{job:s},a)),r.length>vo&&o(`and {n} more
另有 {n} 项`,{n:r.length-vo})]})}var Rr=e=>o(`{n} run was queued.|{n} runs were queued.
已将 {n} 次运行加入队列。`,{n:e});function Ar({queued:e,jobs:n}){if(e===0)throw new le(n[0]?.note??o(`Nothing was queued: no time in this period needs a run.
未加入队列：此时间范围内没有需要运行的时间。`));return e}var wi=({zone:e})=>t(h,{children:[t("div",{class:"columns",children:[t(Go,{name:"from",label:o(`From
从`),zone:e,required:!0}),t(Go,{name:"to",label:o(`Until
至`),zone:e,hint:o(`Not included. The default is now.
不含此时间。默认为现在。`)})]}),t(V,{name:"parallel",type:"number",min:1,placeholder:"1",label:o(`Concurrent runs
并发运行数`),hint:o(`More than 1 requires the overlap policy allow.
大于 1 时，重叠策略须为 allow。`)})]}),vi=(e,n)=>({from:Qo(e,"from",n),to:Qo(e,"to",n),parallel:B(e,"parallel")});function ki(e){let n=k(e),r=q(n),s=e.spec?.params??[],a=(l,c)=>{let m=B(l,"times"),p={...vi(l,r),again:m==="again",failed:m==="failed",dry_run:c};return D("POST",U(n,"/backfill",p),{params:Ns(l,s)})},i=l=>a(l,!1).then(Ar);return{verb:o(`Backfill
回填`),effect:Rr,icon:"play",body:t(h,{children:[t("p",{children:o(`Runs the current version once for each scheduled time in a past period, oldest first.
按当前版本，从早到晚为过去一段时间内的每个计划时间运行一次。`)}),t(wi,{zone:r}),t(ne,{name:"times",label:o(`Times to run
要运行的时间`),options:[["",o(`Times that have had no run
尚未运行的时间`)],["failed",o(`Times whose latest run failed
最近一次运行失败的时间`)],["again",o(`All times, even if they have run
所有时间，包括已运行的`)]]}),t(Ls,{params:s}),t(Yt,{dryRun:async l=>Pr([await a(l,!0)])})]}),targets:e.schedules.length>0?[{name:K(n),requires:Dn(n),perform:i}]:[]}}var xi=e=>({verb:o(`Cancel queued runs
取消排队的运行`),icon:"cross",dangerous:!0,body:t("p",{children:o(`All queued times of this job are removed from the queue. Runs that have started continue.
此作业所有排队中的时间将移出队列。已启动的运行不受影响。`)}),effect:n=>o(`{n} time was removed from the queue.|{n} times were removed from the queue.
已从队列中移除 {n} 个时间。`,{n}),targets:[{name:K(e),requires:Dn(e),perform:async()=>(await D("DELETE",U(e,"/backfill"))).times}]});function ko(e,n,r){let s=e.namespace==="*",a=(i,l)=>{let c=Mt(i,"namespace")??e.namespace,m={...e,...vi(i,r),namespace:c,reason:B(i,"reason"),dry_run:l};return D("POST",C("/v1/heal",m))};return{verb:o(`Run skipped times
补跑已跳过的计划`),effect:Rr,icon:"play",body:t(h,{children:[t("p",{children:o(`Runs the current version once for each time that was skipped, oldest first.
按当前版本，从早到晚为每个被跳过的时间运行一次。`)}),s&&t(V,{name:"namespace",label:o(`Namespace
命名空间`),defaultValue:Ln("*"),hint:o(`* means all namespaces.
* 表示所有命名空间。`)}),t(wi,{zone:r}),t(ne,{name:"reason",label:o(`Reason
原因`),options:[["",o(`Any reason except calendar, shadow and restored
除日历排除、影子模式和从备份恢复外的所有原因`)],...Sr.map(i=>[i,In(i)])]}),t(Yt,{dryRun:async i=>Pr([await a(i,!0)])})]}),targets:[{name:n,requires:{to:"operate",namespace:s?void 0:e.namespace},perform:i=>a(i,!1).then(Ar)}]}}function yi({namespace:e,job:n,reason:r,scheduled_at:s,until:a},i){let l=ut(F(a??s)+1);return D("POST",C("/v1/heal",{namespace:e,job:n,reason:r,from:s,to:l,dry_run:i}))}function xo(e){let n=e.filter(s=>!s.archived&&s.outcome==="skipped"&&(s.healed??0)<(s.count??1)),r=n.reduce((s,a)=>s+(a.count??1)-(a.healed??0),0);return{verb:o(`Run skipped times
补跑已跳过的计划`),effect:Rr,icon:"play",body:t(h,{children:[t("p",{children:o(`Runs the current version once for each time that was skipped, oldest first.
按当前版本，从早到晚为每个被跳过的时间运行一次。`)}),n.some(s=>s.reason==="restored")&&t("p",{children:t("strong",{children:o(`Times that a restore skipped may have run. Check that before you run them.
从备份恢复时跳过的时间可能已运行，请先确认再补跑。`)})}),n.length>vo?t("p",{children:o(`Up to {n} runs will be queued.
最多 {n} 次运行将加入队列。`,{n:r})}):t(Yt,{dryRun:async()=>Pr(await Promise.all(n.map(s=>yi(s,!0))))})]}),targets:n.map(s=>({name:`${K(k(s))} ${At(F(s.scheduled_at),q(k(s)))}`,requires:Dn(k(s)),perform:()=>yi(s,!1).then(Ar)}))}}function Ti({id:e,job:n}){let{namespace:r,name:s}=Se(e),a=`/v1/jobs/${encodeURIComponent(s)}/backfill`,i=se(a,{namespace:r},{on:["run","audit"],every:5e3}),l=i.rows?.some(m=>m.queued)||i.data?.next_page_token,c=n&&t(h,{children:[t(I,{action:ki(n)}),n.schedules.length>0&&t(I,{action:ko({namespace:r,job:s},K(e),q(e))}),l&&t(I,{action:xi(e)})]});return t(P,{title:o(`Runs for past times
为过去的时间运行`),actions:c,children:t(we,{label:o(`Backfills
回填`),list:i,columns:[{title:o(`Due
计划时间`),width:be,cell:m=>t(_,{at:m.time,job:e})},{title:o(`State
状态`),width:124,cell:m=>t(R,{state:m.queued?"queued":m.result??"started"})},{title:o(`Run
运行`),width:134,cell:m=>t(Y,{id:m.run_id})},{title:o(`Trigger
触发方式`),width:100,show:"minor",cell:m=>L(m.trigger)},{title:o(`Details
详情`),cell:m=>t(E,{text:m.blocked??$e(m.by),job:e})}],keyOf:m=>m.time??"",empty:o(`No runs have been requested for past times.
尚未请求为过去的时间运行。`)})})}var Pi=zl(_i(),1);var ed=/[\x00-\x08\x0a-\x1f]/g,Si=e=>e.replace(ed,n=>String.fromCharCode(9216+n.charCodeAt(0))),td=e=>/^ansi-(?:bright-)?(red|green|yellow|blue|magenta|cyan)$/.exec(e??"")?.[1];function wt({text:e}){return e.includes("\x1B[")?t(h,{children:Pi.default.ansiToJson(e,{use_classes:!0,remove_empty:!0}).map(({content:n,fg:r,decorations:s},a)=>t("span",{"data-colour":td(r),class:s.includes("bold")?"bold":void 0,children:Si(n)},a))}):t(h,{children:Si(e)})}var nd=e=>e.split(Js).map((n,r)=>r%2?t(Y,{id:n},r):n),od=/(?<=: |：)(rota .*?)(?=\. [A-Z]|。|\.?$)/s;function Ri({text:e,job:n}){return t(h,{children:e.split(od).map((r,s)=>s%2?t("code",{children:r},s):nd(at(r,n)))})}function en({why:e,job:n}){return t("div",{class:"explanation",children:e.lines.map((r,s)=>{let{label:a="",cause:i}=e.untranslated?.find(c=>c.line===s)??{},l=i?`${a}：${qn(i)}`:r;return t("p",{children:[e.output_lines?.includes(s)?t(wt,{text:l}):t(Ri,{text:l,job:n}),i&&!l.includes(i.text)&&t("small",{class:"muted",lang:"en",children:t(Ri,{text:i.text,job:n})})]},s)})})}var To=(e,n)=>`${e}@${n??""}`;function rd({fire:e}){let n=k(e),r={from:e.scheduled_at,to:ut(F(e.until)+1),version:e.version,schedule:e.schedule,n:1e3},s=x(U(n,"/times",r));return t(M,{of:s,children:({times:a,count:i})=>t(h,{children:[t(J,{label:o(`Due times
计划时间`),columns:[{title:o(`Due times
计划时间`),cell:l=>t(_,{at:l,job:n})}],rows:a,keyOf:String,empty:o(`Nothing matches.
没有匹配项。`)}),i>a.length&&t("p",{class:"muted",children:o(`and {n} more
另有 {n} 项`,{n:i-a.length})})]})})}function sd({job:e,at:n}){let r={on:["fire","run"],job:e},s=x(U(e,"/why",{at:n,lang:ue.value}),r),i=x(U(e,"/fires",{from:n,to:ut(F(n)+1),per_page:10}),r).data?.items.find(l=>F(l.scheduled_at)===F(n));return t(h,{children:[t(re,{rows:[[o(`Job
作业`),t(Be,{id:e})],[o(`Due
计划时间`),t(_,{at:n,job:e})],[o(`Until
至`),i?.until&&t(_,{at:i.until,job:e})],[o(`Run
运行`),i?.run_id&&t(Y,{id:i.run_id})],[o(`Healed by
补跑`),i?.healed_by&&t(Y,{id:i.healed_by})]]}),t(M,{of:s,children:l=>t(en,{why:l,job:e})}),i?.until&&t(rd,{fire:i}),t("div",{class:"actions",children:i&&t(I,{primary:!0,action:xo([i])})})]})}function Co(){let[e,n]=y("open").split("@");return!e||!n||!/^\d{4}-/.test(n)||!Tt(n,0)?null:t($n,{title:o(`A due time of {job}
{job} 的一次计划`,{job:K(e)}),wide:!0,onClose:()=>G(j({open:null})),children:t(sd,{job:e,at:n},y("open"))})}var Ai=26,ad=4,id=["25","50","200"],_o=e=>`${e.due??""} ${e.run_id??""}`,Fr=(e,n,r)=>n.run_id&&n.cells?dt(n.run_id,{task:r}):j({open:To(e,n.due)}),pn=e=>F(e.for??e.due),tn=e=>e.ended_at??e.state==="running"?Is(e,xe()):0,Nr=(e,n)=>Ze(e.durations?.[n]??"")||0;function ld(e){let n=e.flatMap(r=>r.state==="succeeded"?tn(r):[]).sort((r,s)=>r-s);return n[n.length>>1]??0}function $r(e,n){let{state:r,reason:s,cause:a,count:i}=n;return[...[At(pn(n),q(e)),L(r||"undecided"),s&&In(s),i>1&&`×${i}`],tn(n)>0&&Z(tn(n)),a&&Ms(a,e)].filter(Boolean).join(" · ")}function cd(e,n,r){if(n.state==="skipped")return $r(e,n);let s=Nr(n,r);return[At(pn(n),q(e)),L(n.cells?.[r]??""),s>0&&Z(s)].filter(Boolean).join(" · ")}function Ni({state:e,to:n,label:r,stop:s,share:a=0}){let{tone:i,icon:l}=Je(e);return t("a",{class:`cell ${i}`,href:n,title:r,"aria-label":r,tabIndex:s?0:-1,"data-state":e,children:[t(fe,{name:l}),a>0&&t("span",{class:"took",style:{width:`${a*100}%`}})]})}function md({id:e,columns:n,task:r,row:s}){let a=Math.max(1,...n.map(l=>Nr(l,s))),i=l=>{let c=l.state==="skipped"?Ko(l.state,l.reason):l.cells?.[s],m=`${r}: ${cd(e,l,s)}`;return c&&t(Ni,{state:c,to:Fr(e,l,r),label:m,share:Nr(l,s)/a})};return t("tr",{children:[t("th",{scope:"row",title:r,children:r}),n.map(l=>t("td",{children:i(l)},_o(l)))]})}function dd({id:e,grid:{tasks:n,columns:r}}){let s=r.toReversed(),a=te(null);_e(()=>a.current?.scrollBy(a.current.scrollWidth,0),[s.length]);let{first:i,last:l}=Wn(a,n.length,Ai),c=Math.max(1,...s.map(tn)),m=q(e),p=b=>b>0&&t("tr",{"aria-hidden":!0,style:{height:`${b*Ai}px`}}),d=s.map(pn),u=(Math.max(...d)-Math.min(...d))/s.length,[g,f]=u>5*36e5?[5,10]:u>15e3?[11,16]:[11,19];return t("div",{class:"grid",ref:a,tabIndex:0,role:"group","aria-label":o(`History
历史`),children:t("table",{children:[t("thead",{children:[t("tr",{class:"durations",children:[t("th",{scope:"row",children:c>1?Z(c):o(`Duration
耗时`)}),s.map(b=>t("td",{title:$r(e,b),children:t("span",{class:Je(b.state).tone,style:{height:`${tn(b)/c*100}%`}})},_o(b)))]}),t("tr",{class:"dues",children:[t("th",{scope:"row",children:o(`Due
计划时间`)}),s.map((b,w)=>t("td",{children:w%ad===0&&t("span",{children:Te(pn(b),m).slice(g,f)})},w))]}),t("tr",{class:"outcomes",children:[t("th",{scope:"row",children:o(`Outcome
结果`)}),s.map((b,w)=>t("th",{scope:"col",children:t(Ni,{state:Ko(b.state,b.reason),to:Fr(e,b),label:$r(e,b),stop:w===s.length-1})},_o(b)))]})]}),t("tbody",{children:[p(i),n.slice(i,l).map((b,w)=>t(md,{id:e,columns:s,task:b,row:i+w},b)),p(n.length-l)]})]})})}var Li={factor:1.5,by:1e3};function pd(e,n){let r=s=>{let a=tn(s);return a?t("span",{class:"spaced",children:[t(qt,{run:s}),n>0&&a>n*Li.factor&&a>n+Li.by&&t("small",{class:"warn-text",children:o(`{n}× usual
平时的 {n} 倍`,{n:Math.round(a/n*10)/10})})]}):t(ge,{})};return[{title:o(`Due
计划时间`),width:be,cell:s=>t("a",{href:Fr(e,s),children:t(_,{at:pn(s),job:e})})},{title:o(`Outcome
结果`),width:200,cell:s=>t("span",{class:"spaced",children:[t(Jn,{state:s.state,reason:s.reason}),s.count>1&&`×${A(s.count)}`]})},{title:o(`Duration
耗时`),width:170,cell:r},{title:o(`Cause
原因`),cell:s=>t(ht,{of:s.state==="failed"||s.state==="cancelled"?{failure:s.cause}:s,job:e})}]}function $i({id:e}){let n=Math.min(Pe("runs")||50,1e3),r={on:["run","fire","job"],job:e},s=x(U(e,"/grid",{runs:n}),r),a=x(U(e,"/why",{lang:ue.value}),{...r,every:5e3}).data,i=ld(s.data?.columns??[]),l=t(h,{children:[i>0&&t("span",{class:"muted",children:o(`Usually takes {duration}
通常耗时 {duration}`,{duration:Z(i)})}),t(Fe,{label:o(`Due times
计划时间`),value:String(n),options:id.map(c=>[c,c]),onChange:c=>G(j({runs:c}))})]});return t(h,{children:[t(me,{of:s.data}),t(P,{title:o(`Recent due times
最近的计划时间`),actions:l,children:t(M,{of:s,children:c=>c.columns.length===0?t(z,{children:c.incomplete?o(`No runs of this job are stored.
没有保存该作业的任何运行。`):o(`The job has not been due and has not run yet.
尚未到期，也未运行过。`)}):t(dd,{id:e,grid:c})})}),!!s.data?.columns.length&&t(J,{label:o(`Due times
计划时间`),columns:pd(e,i),rows:s.data.columns,keyOf:_o,empty:""}),a&&t(P,{title:o(`Current status
当前情况`),children:t(en,{why:a,job:e})}),t(Co,{})]})}var un={width:176,height:44},So={x:56,y:14},Po=16,ud=2e4;function jr(e){let n=new Map(e.map(({name:r},s)=>[r,s]));return e.map(({depends_on:r=[]})=>[...new Set(r)].flatMap(s=>n.get(s)??[]))}function Er(e){let n=e.map(()=>0),r=e.map(i=>i.length),s=e.map(()=>[]);e.forEach((i,l)=>i.forEach(c=>s[c]?.push(l)));let a=r.flatMap((i,l)=>i===0?[l]:[]);for(let i of a)for(let l of s[i]??[])n[l]=Math.max(n[l]??0,(n[i]??0)+1),(r[l]=(r[l]??0)-1)===0&&a.push(l);return n}function fd(e){for(let r of e)r.y=r.sources.reduce((s,a)=>s+a.y,0)/(r.sources.length||1);e.sort((r,s)=>r.y-s.y);let n=[];e.forEach((r,s)=>{let a={first:s,count:1,top:r.y-r.height/2,height:r.height};for(let i;(i=n.at(-1))&&i.top+i.height>a.top;n.pop()){let l=i.count+a.count,c=(i.top*i.count+(a.top-i.height)*a.count)/l;a={first:i.first,count:l,top:c,height:i.height+a.height}}n.push(a)});for(let r of n){let s=r.top;for(let a of e.slice(r.first,r.first+r.count))a.y=s+a.height/2,s+=a.height}}function Or(e,n=[]){let r=jr(e),s=Er(r),a=[],i=[];s.forEach((b,w)=>i[b]=Math.max(i[b]??un.width,n[w]??0));let l=[Po];for(let b of i)l.push((l.at(-1)??0)+b+So.x);let c=(b,w,S)=>{let O={x:l[b]??0,y:0,width:i[b]??0,height:w,sources:S};return(a[b]??=[]).push(O),O},m=s.map(b=>c(b,un.height+So.y,[])),p=0,d=r.flatMap((b,w)=>b.map(S=>{let[O=0,Q=0]=[s[S],s[w]],de=[],pe=m.slice(S,S+1);if(p+Q-O<=ud)for(let ie=O+1;ie<Q;ie++,p++)de.push(...pe=[c(ie,So.y,pe)]);return m[w]?.sources.push(...pe),{from:S,to:w,through:de}}));a.forEach(fd);let u=a.flat(),g=u.reduce((b,w)=>Math.min(b,w.y-w.height/2),0)-Po;for(let b of u)b.y-=g;let f=u.reduce((b,w)=>Math.max(b,w.y+w.height/2),0)+Po;return{places:m,edges:d,width:(l.at(-1)??0)-So.x+Po,height:f}}var ji=300,Fi=100,Dr=e=>e.replace(/\d+/g,"*");function Ei(e){let n=jr(e),r=Er(n),s=Math.ceil((r.reduce((c,m)=>Math.max(c,m),0)+1)/Fi),a=e.map(({name:c},m)=>`${r[m]??0} ${Dr(c)}`),i=new Set(a).size<=Fi?a:r.map(c=>String(Math.floor(c/s))),l=new Map;return i.forEach((c,m)=>{let p=l.get(c)??{members:[],stems:new Set,before:new Set};l.set(c,p),p.members.push(m),p.stems.add(Dr(e[m]?.name??""));for(let d of n[m]??[])i[d]!==c&&p.before.add(i[d]??"")}),[...l].map(([c,{members:m,stems:p,before:d}])=>{let u=e[m[0]??0]?.name??"",g=m.length===1?u:p.size===1?Dr(u):`${u}, …`;return{name:c,label:g,members:m,depends_on:[...d]}})}var Jr=["failed","running","cancelled","upstream_failed","pending","waiting","succeeded","skipped"];function hd(e){let n=Jr.find(r=>e.some(s=>s.state===r));return n?{state:n,detail:`${A(e.filter(r=>r.state===n).length)} / ${A(e.length)}`}:{detail:o(`{n} task|{n} tasks
{n} 个任务`,{n:e.length})}}var gd=48;function bd(e){let n=document.createElement("canvas").getContext("2d");if(!n)return[];let{fontSize:r,fontFamily:s}=getComputedStyle(document.body);return n.font=`600 ${r} ${s}`,e.map(a=>Math.ceil(n.measureText(a).width)+gd)}function yd(e,n,r){let{x:s,y:a}={x:e.x+e.width,y:e.y},i=`M${s} ${a}`;for(let l of[...n,r]){let c=(s+l.x)/2;i+=`C${c} ${a} ${c} ${l.y} ${l.x} ${l.y}`,[s,a]=[l.x+l.width,l.y],i+=l===r?"m-6 -4l6 4l-6 4":`H${s}`}return i}var nn=400,Ir=600;function wd({layout:e,boxAt:n}){let r=te(null),s=Vs(r),[a,i]=T(0),[l,c]=T(0);_e(()=>{let f=r.current;f?.scrollTo(0,(e.places[0]?.y??0)-f.clientHeight/2)},[e]);let m={x:a-nn,y:l-nn,width:s.width+3*nn,height:s.height+3*nn},p=(f,b)=>b.x+b.width>=m.x&&f.x<=m.x+m.width&&Math.max(f.y,b.y)>=m.y&&Math.min(f.y,b.y)<=m.y+m.height,[d,u]=[[],[]];for(let{from:f,to:b,through:w}of e.edges){let[S,O]=[e.places[f],e.places[b]];if(!S||!O||!p(S,O))continue;let Q=p(S,S)&&p(O,O)?d:u;Q.length<Ir&&(Q===d||Q.length<Ir/10||e.edges.length<Ir)&&Q.push(yd(S,w,O))}let g=({currentTarget:f})=>{i(f.scrollLeft-f.scrollLeft%nn),c(f.scrollTop-f.scrollTop%nn)};return t("div",{class:"graph",ref:r,tabIndex:0,role:"group","aria-label":o(`Graph
依赖图`),onScroll:g,children:t("div",{style:{width:`${e.width}px`,height:`${e.height}px`},children:[t("svg",{"aria-hidden":!0,width:m.width,height:m.height,viewBox:`${m.x} ${m.y} ${m.width} ${m.height}`,style:{left:`${m.x}px`,top:`${m.y}px`},children:t("path",{d:[...d,...u].join("")})}),e.places.map((f,b)=>{if(!p(f,f))return null;let{name:w,state:S,detail:O,note:Q,to:de,group:pe}=n(b),{tone:ie,icon:Ve}=Je(S??""),ct={left:`${f.x}px`,top:`${f.y-un.height/2}px`,width:`${f.width}px`,height:`${un.height}px`};return t("a",{href:de,class:`vertex ${ie} ${pe?"group":""}`,style:ct,title:Q?`${w}: ${Q}`:w,"data-state":S,children:[t(fe,{name:Ve}),t("strong",{children:w}),t("small",{children:[S&&L(S),O].filter(Boolean).join(" · ")})]},b)})]})})}function Oi({tasks:e,linkOf:n}){return t(J,{label:o(`Tasks
任务`),tall:!0,columns:[{title:o(`Task
任务`),cell:r=>t("a",{href:n(r),children:r.name})},{title:o(`State
状态`),width:160,cell:({state:r})=>r&&t(R,{state:r})},{title:o(`Depends on
依赖`),cell:({depends_on:r=[]})=>r.slice(0,20).join(", ")+(r.length>20?", …":"")}],rows:e,keyOf:({name:r})=>r,empty:""})}function Ro({tasks:e,shape:n,linkOf:r}){let s=e.length>ji,a=y("graph")==="table"?"table":s&&y("graph")!=="all"?"groups":"all",{groups:i,layout:l}=mt(()=>{let u=a==="groups"?Ei(e):void 0;return a==="table"?{groups:u,layout:Or([])}:{groups:u,layout:Or(u??e,bd(u?.map(({label:g})=>g)??e.map(({name:g})=>g)))}},[n,a]),c=u=>u.members.flatMap(g=>e[g]??[]),m=u=>{let g=i?.[u];if(g&&g.members.length>1)return{name:g.label,...hd(c(g)),to:j({group:g.name}),group:!0};let f=e[g?.members[0]??u]??{name:""};return{...f,to:r(f),group:!1}},p=i?.find(({name:u})=>u===y("group")),d=[...s?[["groups",o(`Groups
分组`)]]:[],["all",o(`All tasks
全部任务`)],["table",o(`Table
表格`)]];return t("div",{class:"graph-frame",children:[t("div",{class:"card-foot",children:[t("span",{class:"muted",children:o(`{n} task|{n} tasks
{n} 个任务`,{n:e.length})}),t(Fe,{label:o(`Graph
依赖图`),value:a,options:d,onChange:u=>G(j({graph:u,group:null}))})]}),a==="table"?t(Oi,{tasks:e,linkOf:r}):t(wd,{layout:l,boxAt:m}),p&&t(Oi,{tasks:c(p).sort((u,g)=>Jr.indexOf(u.state??"")-Jr.indexOf(g.state??"")),linkOf:r},p.name)]})}function vd({items:e,state:n,running:r,wait_driver:s}){let a=e?e.find(i=>i.wait)?.wait?.kind:n==="running"?s:void 0;if(!(r>0))return a==="job"||a==="run"||a==="wait"?"other_job":a}function Mr(e){let{name:n,depends_on:r,state:s,reason:a,shards:i,done:l,started_at:c,ended_at:m}=e,p=vd(e),d=e.items?.find(g=>g.wait)?.waiting_cause;if(p)return{name:n,depends_on:r,state:"waiting",detail:L(p),note:d&&qn(d)};if(s==="skipped")return{name:n,depends_on:r,state:s,detail:a,note:a};if(e.marked_done)return{name:n,depends_on:r,state:s,detail:o(`Marked as done
标记为完成`)};let u=c&&m?Z(F(m)-F(c)):void 0;return{name:n,depends_on:r,state:s,detail:i>1?`${A(l)} / ${A(i)}`:u}}function Di({id:e,job:n}){let{namespace:r,name:s}=Se(e),a=C("/v1/runs",{namespace:r,job:s,state:"running,succeeded,failed,cancelled",per_page:20}),i=x(n?a:null,{on:["run"],job:e}).data?.items??[],l=y("run")||i[0]?.id,c=x(l?Ee(l,"",{brief:!0}):null,b=>({on:["run"],run:l,every:b?.state==="running"?700:void 0})),m=c.data,p=m?.tasks?.map(Mr),d=new Map(p?.map(b=>[b.name,b])),u=y("run")&&m?m.version:n?.version,g=u===m?.version?p:n?.spec?.tasks.map(({name:b,depends_on:w,driver:S})=>({...d.get(b)??{name:b,detail:S},depends_on:w}));if(!g)return t(z,{children:o(`The job was deleted. Roll back to a version to restore it.
作业已删除，可通过回滚恢复。`)});let f=i.length>0&&t(h,{children:[m&&m.version!==n?.version&&t("span",{class:"muted",children:o(`States are from a run of version {version}
状态来自版本 {version} 的运行`,{version:String(m.version)})}),t(Y,{id:m?.id}),t("select",{"aria-label":o(`Run
运行`),value:y("run"),onChange:b=>G(j({run:b.currentTarget.value})),children:[t("option",{value:"",children:o(`Latest run
最近一次运行`)}),i.map(b=>t("option",{value:b.id,children:[At(F(zn(b)),q(e))," · ",L(b.state)]},b.id))]})]});return t(P,{title:o(`Tasks
任务`),actions:f,children:[t(ce,{of:c}),t(Ro,{tasks:g,shape:`${u??0} ${g.length}`,linkOf:b=>m&&d.has(b.name)?dt(m.id,{task:b.name}):je(e,"source")})]})}function kd({id:e,block:n}){let r={expr:n.cron,tz:n.timezone},[s,a]=e.split("/"),i=C("/v1/cron",{...r,namespace:s,job:a,n:1,lang:ue.value}),l=x(n.cron?i:null).data?.words,c=d=>d&&t(_,{at:d,job:e}),m=n.blackout?.map(({cron:d,duration:u,from:g,to:f},b)=>t("div",{children:d?o(`{cron} for {duration}
{cron}，持续{duration}`,{cron:d,duration:st(u)}):[c(g)," – ",c(f)]},b)),p=n.cron&&t(h,{children:[l," ",t("a",{class:"mono",href:C("/ui/cron",r),children:n.cron})]});return t(re,{rows:[[o(`Cron
Cron`),p],[o(`Every
间隔`),st(n.every)],[o(`First time
首次时间`),n.from],[o(`Only on
仅限日期`),n.only_on&&[n.only_on,n.otherwise&&`otherwise = ${n.otherwise}`].filter(Boolean).join(", ")],[o(`Specific times
单次时间`),n.at?.length],[o(`Time zone
时区`),n.timezone??"UTC"],[o(`Parameters
参数`),n.params&&t(Xe,{of:n.params})],[o(`Jitter
随机延迟`),st(n.jitter)],[o(`Overlap
重叠策略`),n.overlap&&L(n.overlap)],[o(`Start deadline
启动期限`),st(n.start_deadline)],[o(`From
从`),c(n.not_before)],[o(`Until
至`),c(n.not_after)],[o(`Blackouts
禁止时段`),m]]})}function xd({id:e,shift:n}){let{kind:r,from:s,to:a,affected:i,times:l,timezone:c}=n,m={from:s,to:a,zone:Ho(c),date:Pt(Te(Date.parse(n.at),c).slice(0,10),{month:"long",day:"numeric"})},p=r==="gap"?l.length>0?o(`The clock change skips a scheduled time. The job runs right after the change:
作业的计划时间落在被跳过的时段内，将在其后立即运行：`):o(`The clock change skips a scheduled time, and the job does not run for it.
作业的计划时间落在被跳过的时段内，不会运行。`):o(`A scheduled time occurs twice. The job runs at:
作业的计划时间会出现两次，实际运行于：`);return t("li",{"data-shift":r,children:[t(R,{state:i?"late":"none",children:L(r)}),t("div",{children:[r==="gap"?o(`On {date} the clocks of {zone} go forward from {from} to {to}.
{date}，{zone} 的时钟从 {from} 拨快到 {to}。`,m):o(`On {date} the clocks of {zone} go back from {from} to {to}.
{date}，{zone} 的时钟从 {from} 拨回到 {to}。`,m)," ",i?p:o(`No scheduled time is affected.
不影响此作业。`)," ",t("span",{class:"spaced",children:l.map(d=>t(_,{at:d,job:e},d))})]})]})}function Ji(e){let n=a=>e.reduce((i,l)=>i+(l[a]??0),0),[r,s]=[n("excluded"),n("blackout")-n("excluded")];return[o(`due {n} time|due {n} times
计划 {n} 次`,{n:n("count")}),s>0?o(`{n} in a blackout
{n} 次在禁止时段内`,{n:s}):"",r>0?o(`{n} excluded by the calendar
{n} 次被日历排除`,{n:r}):""].filter(Boolean)}var Mi=e=>[Pt(e.date,{dateStyle:"full"}),...Ji([e])].join(" · "),Ii={ArrowLeft:-1,ArrowRight:1,ArrowUp:-7,ArrowDown:7};function Td({calendar:{days:e,changes:n},chosen:r,today:s}){let a=Math.max(...e.map(p=>p.count)),i=Array.from({length:12},(p,d)=>e.filter(({date:u})=>Number(u.slice(5,7))===d+1)),l=Array.from({length:7},(p,d)=>Pt(`2024-01-0${d+1}`,{weekday:"narrow"})),c=p=>{let d=r&&p.key in Ii?e[e.indexOf(r)+(Ii[p.key]??0)]:void 0;d&&(p.preventDefault(),Ue({day:d.date}),p.currentTarget.querySelector(`[value="${d.date}"]`)?.focus())},m=(p,d)=>{let u=n.find(({date:b})=>b===p.date),g=[p.count-p.blackout>a/2?"due most":p.count>p.blackout&&"due",p.blackout>0&&"hatched",u&&"shift"],f=Mi(p)+(u?` · ${L(u.kind)}`:"");return t("button",{value:p.date,class:g.filter(Boolean).join(" "),style:d===0?{gridColumnStart:new Date(p.date).getUTCDay()||7}:void 0,title:f,"aria-label":f,"aria-pressed":p===r,"aria-current":p.date===s?"date":void 0,tabIndex:p===r?0:-1,onClick:()=>Ue({day:p.date}),children:d+1},p.date)};return t("div",{class:"year",onKeyDown:c,children:i.map((p,d)=>t("div",{class:"month",children:[t("h3",{children:p[0]&&Pt(p[0].date,{month:"long"})}),l.map((u,g)=>t("small",{"aria-hidden":!0,children:u},g)),p.map(m)]},d))})}function Cd({id:e,day:n}){let r=n.times??[];return t("div",{class:"day","aria-live":"polite",children:[t("strong",{children:Mi(n)}),t("span",{class:"spaced",children:[r.map(({time:s,blackout:a,excluded:i})=>t("span",{class:a?"tag hatched":"tag",children:[t(_,{at:s,job:e})," ",a&&L(i?"calendar":"blackout")]},s)),n.count>r.length&&o(`and {n} more
另有 {n} 项`,{n:n.count-r.length})]})]})}function _d({id:e}){let n=Te(Rn.value,q(e)).slice(0,10),r=Pe("year")||Number(n.slice(0,4)),s=Cs.value==="job"?null:q(),a=x(U(e,"/calendar",{year:r,tz:s}),{on:["job"],job:e,every:36e5}),i=(p,d)=>t("a",{class:"button icon-button",href:j({year:r+p,day:null}),"aria-label":d,title:d,children:t(fe,{name:p<0?"left":"right"})}),l=a.data?.days??[],c=l.find(({date:p})=>p===y("day"))??l.find(({date:p})=>p===n)??l[0],m=t(h,{children:[t("span",{class:"muted",children:[Ji(l).join(" · ")," · ",o(`dates in {zone}
按 {zone} 日期`,{zone:Ho(a.data?.timezone??"")})]}),i(-1,o(`Previous year
上一年`)),i(1,o(`Next year
下一年`))]});return t(P,{title:r,actions:m,children:t(M,{of:a,children:p=>t(h,{children:[c&&t(Cd,{id:e,day:c}),t(Td,{calendar:p,chosen:c,today:n}),t("ul",{class:"legend card-foot","aria-label":o(`Legend
图例`),children:[t("li",{children:[t("span",{class:"swatch day-due"})," ",L("due")]}),t("li",{children:[t("span",{class:"swatch hatched"})," ",l.some(d=>d.excluded)?o(`excluded by the calendar, or in a blackout
被日历排除，或在禁止时段内`):L("blackout")]}),t("li",{children:[t("span",{class:"swatch shift"})," ",o(`clock change
时钟调整`)]}),t("li",{children:o(`Past days are calculated from the current version. The ledger shows the actual outcomes.
过去的日期按当前版本推算，实际结果请见台账。`)})]}),t("ul",{class:"list shifts",children:p.changes.map(d=>t(xd,{id:e,shift:d},`${d.at} ${d.timezone}`))}),p.notes?.map(d=>t(v,{tone:"info",children:d},d))]})})})}function Bi({id:e,job:n}){let r=n?.spec?.schedules??[];return n?r.length===0?t(z,{children:o(`The job has no schedule. It is started manually, by a trigger, or after another job.
没有计划：由手动、触发器或上游作业启动。`)}):t(h,{children:[r.map((s,a)=>t("div",{class:"card padded",children:t(kd,{id:e,block:s})},a)),t(_d,{id:e})]}):t(z,{children:o(`The job was deleted. Roll back to a version to restore it.
作业已删除，可通过回滚恢复。`)})}function zi({id:e}){let n=y("form")==="json"?"json":"hcl",r=x(U(e,"/source",{version:Pe("version")||null,form:n}),{on:["job"],job:e}),s=r.data,a=[["hcl",o(`Original source
应用时的原文`)],["json",o(`Effective settings
实际生效`)]];return t(P,{title:s?[o(`Version {version}
版本 {version}`,{version:String(s.version)}),s.file].filter(Boolean).join(" · "):o(`Source
源码`),actions:t(Fe,{label:o(`Source
源码`),value:n,options:a,onChange:i=>G(j({form:i}))}),class:"source",children:t(M,{of:r,children:({text:i,verified:l})=>t(h,{children:[!l&&t(v,{tone:"info",children:o(`This source uses variables, so it cannot be compared with the job's effective settings.
此配置块使用了变量，无法与实际生效的内容核对。`)}),t(Gt,{label:o(`Source
源码`),text:i})]})})})}var ve=(e="")=>Ze(e)||0,lt=({of:e})=>e?t(h,{children:Z(ve(e))}):t(ge,{});function fn({of:e}){if(!e?.before)return t(ge,{});let n=Math.round((ve(e.usual)/ve(e.before)-1)*100),r=`${n<0?"−":"+"}${Math.abs(n)}%`;return e.slowdown?t(R,{state:"slow",children:[o(`{duration} slower
变慢 {duration}`,{duration:Z(ve(e.slowdown))})," ",t("span",{class:"trend-share",children:["(",r,")"]})]}):t("span",{class:"muted",children:r})}function Ao(){return t("small",{class:"muted",children:o(`The last successes of the period are compared with the first. A task is slower if it consistently takes 25% and one second more.
比较该时段内最后几次与最初几次成功的耗时。耗时持续增加至少 25% 且至少一秒的任务视为变慢。`)})}var hn=["succeeded","failed","cancelled"],Ft=({from:e,to:n},r)=>(r-F(e))/(F(n)-F(e))*100;function Br(e,n){let[r,s,a]=[F(n.from),F(n.to),It(e.timezone)];return s-r<=ks?`${Rt(r,a)} ${Te(r,a).slice(11,16)}`:s-r<2*xs?Rt(r,a):`${Rt(r,a)} – ${Rt(s-1,a)}`}function Lo({job:e},{from:n,to:r}){return C("/ui/runs",{job:e.name,ns:e.namespace,from:n,to:r,state:hn.join(",")})}var zr=(e,n)=>e.days.find(({from:r})=>r===n.from)?.runs??0;function qr(e,n){let{median:r,longest:s}=n;return[Br(e,n),o(`{n} run|{n} runs
{n} 次运行`,{n:zr(e,n)}),...hn.map(a=>n[a]>0&&`${A(n[a])} ${L(a)}`),r&&o(`median {duration}
中位数 {duration}`,{duration:Z(ve(r))}),s&&o(`longest {duration}
最长 {duration}`,{duration:Z(ve(s))})].filter(Boolean).join(" · ")}function qi(e){let n=r=>Math.max(0,...e.map(s=>ve(s[r])));return Math.min(n("longest"),2*n("median")||1/0)||1}function Sd(e,{from:n,to:r}){let s=Ft(e,F(n));return{left:`${s}%`,width:`${Ft(e,F(r))-s}%`}}var Wi=(e,n)=>`${Math.min(ve(e)/n,1)*100}%`;function Pd({period:e,ceiling:n}){return t(h,{children:[t("span",{class:"trend-durations",children:[e.longest&&t("span",{class:"trend-longest",style:{height:Wi(e.longest,n)}}),e.median&&t("span",{class:"trend-median",style:{height:Wi(e.median,n)}})]}),t("span",{class:"trend-results",children:hn.map(r=>e[r]>0&&t("span",{class:Je(r).tone,style:{flexGrow:e[r]}},r))})]})}function Rd({trend:e}){let n=It(e.timezone),r=Qs(F(e.from),F(e.to),n,innerWidth<760?3:9);return t("div",{class:"trend-times","aria-hidden":!0,children:r.filter(({time:s})=>Ft(e,s)<90).map(({time:s,unit:a})=>t("span",{style:{left:`${Ft(e,s)}%`},children:a==="minute"?Te(s,n).slice(11,16):Rt(s,n)},s))})}function Ad(){return t("ul",{class:"legend","aria-label":o(`Legend
图例`),children:[t("li",{children:[t("span",{class:"swatch trend-median"})," ",o(`Median of successes
成功耗时中位数`)]}),t("li",{children:[t("span",{class:"swatch trend-longest"})," ",o(`Longest
最长耗时`)]}),hn.map(e=>t("li",{children:[t("span",{class:`swatch trend-result ${Je(e).tone}`})," ",L(e)]},e))]})}function Wr({trend:e,periods:n,label:r}){let[s,a]=T(),i=n.find(({from:m})=>m===s)??n.at(-1),l=qi(n),c=m=>{let p=[...m.currentTarget.querySelectorAll("a")],d=p.findIndex(f=>f===m.target),g={ArrowLeft:d-1,ArrowRight:d+1,Home:0,End:p.length-1}[m.key];g===void 0||m.altKey||(m.preventDefault(),p[g]?.focus())};return t("div",{class:"trend-chart",children:[t("div",{class:"trend-scale","aria-hidden":!0,children:[t("span",{children:Z(l)}),t("span",{children:Z(l/2)}),t("span",{children:"0"})]}),t("div",{class:"trend-plot",role:"group","aria-label":r,onKeyDown:c,children:n.map(m=>t("a",{href:Lo(e,m),style:Sd(e,m),"aria-label":qr(e,m),tabIndex:m===i?0:-1,onFocus:()=>a(m.from),onPointerEnter:()=>a(m.from),children:t(Pd,{period:m,ceiling:l})},m.from))}),t(Rd,{trend:e}),t("div",{class:"trend-foot",children:[t("span",{class:"trend-readout",children:i&&qr(e,i)}),t(Ad,{})]})]})}function Vi({trend:e,periods:n}){let r=Math.max(1,...n.map(({median:a})=>ve(a))),s=(a,i,l)=>{let c=Ft(e,F(a.from));return`M${c} ${i}v${-l}h${(Ft(e,F(a.to))-c)*.8}v${l}z`};return t("svg",{class:"trend-small",viewBox:"0 0 100 24",preserveAspectRatio:"none","aria-hidden":"true",children:[t("path",{d:n.map(a=>s(a,20,ve(a.median)/r*20)).join("")}),t("path",{class:"bad",d:n.map(a=>a.failed>0?s(a,24,3):"").join("")})]})}function Hi({trend:e,periods:n,label:r}){let s=[{title:o(`Period
时间范围`),width:220,cell:a=>Br(e,a)},{title:o(`Runs
运行`),cell:a=>t("a",{href:Lo(e,a),children:A(zr(e,a))})},{title:o(`Median of successes
成功耗时中位数`),cell:({median:a})=>t(lt,{of:a})},{title:o(`Longest
最长耗时`),show:"minor",cell:({longest:a})=>t(lt,{of:a})},{title:o(`Successes
成功次数`),show:"minor",cell:({succeeded:a})=>A(a)},{title:o(`Failures
失败`),cell:({failed:a})=>A(a)},{title:o(`Cancellations
取消次数`),show:"minor",cell:({cancelled:a})=>A(a)}];return t(J,{label:r,columns:s,rows:n.toReversed(),keyOf:({from:a})=>a??"",empty:""})}H(["1 year","1 年"],["24 hours","24 小时"],["30 days","30 天"],["7 days","7 天"],["90 days","90 天"]);var Ui={name:"30d",title:"30 days",step:"day"},Gi=[{name:"1d",title:"24 hours",step:"hour"},{name:"7d",title:"7 days",step:"day"},Ui,{name:"90d",title:"90 days",step:"day"},{name:"365d",title:"1 year",step:"week"}],Qi=()=>Gi.find(({name:e})=>e===y("range"))??Ui;function No(e){let{name:n,step:r}=Qi();return{from:`-${n}`,step:r,tz:e}}function $o(){return t(Fe,{label:o(`Period
时间范围`),value:Qi().name,options:Gi.map(({name:e,title:n})=>[e,o(n)]),onChange:e=>G(j({range:e,row:null}))})}function Ki(e,n,r){let s=U(e,"/trend",{...No(q(e)),task:r});return x(n?s:null,{on:["run"],job:e,every:5*Fn})}function Ld({id:e,trend:n}){let r=y("task"),s=!!r&&!!n.more_tasks&&!n.tasks.some(({name:d})=>d===r),a=Ki(e,s,r).data,i=s&&a||n,l=r?i.tasks.find(({name:d})=>d===r):i,c=r?o(`Task {task}
任务 {task}`,{task:r}):o(`Whole job
整个作业`),m=y("view")==="table"?Hi:Wr,p=t(h,{children:[r&&t("a",{href:j({task:null}),children:o(`Show the whole job
显示整个作业`)}),l?.change&&t("span",{class:"muted",children:o(`Usually takes {duration}
通常耗时 {duration}`,{duration:Z(ve(l.change.usual))})}),l?.change?.slowdown&&t(fn,{of:l.change}),t(Fe,{label:o(`Show as
显示方式`),value:m===Wr?"":"table",options:[["",o(`Chart
图表`)],["table",o(`Table
表格`)]],onChange:d=>G(j({view:d}))})]});return t(P,{title:c,actions:p,class:"trend",children:l?.days.length?t(m,{trend:i,periods:l.days,label:o(`Durations and results
耗时与结果`)}):t(z,{children:r?o(`This task has not run in this period.
该任务在此时段内没有运行。`):o(`No run has ended in this period.
此时段内没有已结束的运行。`)})})}function Nd({trend:e}){let n=(a,i,l)=>ve(l.change?.[a])-ve(i.change?.[a]),r=e.tasks.toSorted((a,i)=>n("slowdown",a,i)||n("usual",a,i)),s=[{title:o(`Task
任务`),cell:({name:a})=>t("a",{href:j({task:a}),title:a,children:a})},{title:o(`Difference
变化`),width:230,sorted:"descending",cell:({change:a})=>t(fn,{of:a})},{title:o(`Trend
趋势`),share:22,cell:({days:a})=>t(Vi,{trend:e,periods:a})},{title:o(`At first
最初耗时`),width:100,show:"minor",cell:({change:a})=>t(lt,{of:a?.before})},{title:o(`Usually
通常耗时`),width:100,cell:({change:a})=>t(lt,{of:a?.usual})},{title:o(`Failures
失败`),width:90,show:"minor",cell:({days:a})=>A(a.reduce((i,{failed:l})=>i+l,0))}];return t(P,{title:o(`Tasks
任务`),actions:t(Ao,{}),class:"trend-tasks",children:[t(J,{label:o(`Tasks
任务`),columns:s,rows:r,keyOf:({name:a})=>a,isCurrent:({name:a})=>a===y("task"),empty:""}),e.more_tasks&&t(v,{tone:"info",children:o(`Only {n} of the tasks are listed. Slower tasks are listed first.
仅列出 {n} 个任务，变慢的任务排在最前。`,{n:r.length})})]})}function Zi({id:e}){let n=Ki(e,!0);return t(h,{children:[t("div",{class:"filters",children:t($o,{})}),t(me,{of:n.data}),t(M,{of:n,children:r=>t(h,{children:[t(Ld,{id:e,trend:r}),r.tasks.length>0&&t(Nd,{trend:r})]})})]})}function Xi(e){let n=[],[r,s]=[0,0],a=-1;for(let i of e.split(`
`)){let l=/^@@ -(\d+)(?:,\d+)? \+(\d+)/.exec(i),c=i.slice(1).replace(/\r$/,"");if(l)a>=0&&n.push({changed:!1}),[r,s,a]=[Number(l[1]),Number(l[2]),n.length];else{if(a<0)continue;i.startsWith("-")?n.push({left:{line:r++,text:c},changed:!0}):i.startsWith("+")?(n[a++]??={changed:!0}).right={line:s++,text:c}:i.startsWith(" ")&&(a=n.push({left:{line:r++,text:c},right:{line:s++,text:c},changed:!1}))}}return n}var Vr=2e3;function Yi({side:e,change:n}){return t(h,{children:[t("td",{class:"number",children:e?.line}),t("td",{class:e?n:"absent",children:e?.text})]})}function $d({diff:e}){let n=Xi(e.unified);if(n.length+e.changes.length===0)return t(z,{children:o(`These versions are identical.
两个版本相同。`)});let r=({version:s})=>t(h,{children:[t("td",{class:"number"}),t("th",{scope:"col",children:o(`Version {version}
版本 {version}`,{version:String(s)})})]});return t(h,{children:[t("table",{class:"diff","aria-label":o(`Source
源码`),children:[t("thead",{children:t("tr",{children:[r(e.from),r(e.to)]})}),t("tbody",{children:n.slice(0,Vr).map(({left:s,right:a,changed:i},l)=>t("tr",{children:[t(Yi,{side:s,change:i?"removed":""}),t(Yi,{side:a,change:i?"added":""})]},l))})]}),n.length>Vr&&t(z,{children:o(`and {n} more
另有 {n} 项`,{n:n.length-Vr})}),!e.verified&&t(v,{tone:"info",children:o(`The source of a version uses variables, so it cannot be compared with the job's effective settings. The attributes below are the effective settings.
配置块使用了变量，无法与实际生效的内容核对。下列属性为实际生效的内容。`)}),t(On,{changes:e.changes})]})}function Fd({id:e,version:n,current:r}){let s=U(e,"/diff",{from:r,to:n}),a=x(s);return a.data&&a.of===s?t(I,{action:Fs(e,n,a.data.changes)}):null}function jd({id:e,versions:n,deleted:r}){let[s=0]=n,a=Pe("to")||s,i=Pe("from")||(n.find(p=>p<a)??a),l=x(U(e,"/diff",{from:i,to:a})),c=(p,d,u)=>t("select",{name:p,"aria-label":d,value:u,onChange:g=>G(j({from:i,to:a,[p]:g.currentTarget.value})),children:n.map(g=>t("option",{value:g,children:o(`Version {version}
版本 {version}`,{version:String(g)})},g))}),m=t(h,{children:[c("from",o(`From
从`),i),"→",c("to",o(`To
到`),a),[...new Set([i,a])].filter(p=>r||p!==s).map(p=>t(Fd,{id:e,version:p,current:s},p))]});return t(P,{title:o(`Changes
变更`),actions:m,children:n.length===1?t(z,{children:o(`This job has only one version.
目前只有一个版本。`)}):t(M,{of:l,children:p=>t($d,{diff:p})})})}function Ed({summary:e,rollback_of:n}){return[n&&o(`rollback to version {version}
回滚到版本 {version}`,{version:String(n)}),e].filter(Boolean).join(": ")}var Od=e=>[{title:o(`Version
版本`),width:160,cell:({version:n,deleted_at:r,deleted_by:s})=>t("span",{class:"spaced",children:[t("a",{href:j({to:n,from:null}),children:o(`Version {version}
版本 {version}`,{version:String(n)})}),r&&t("span",{title:$e(s),children:t(R,{state:"deleted"})})]})},{title:o(`Applied
应用时间`),width:be,cell:n=>t(_,{at:n.created_at,job:e})},{title:o(`By
操作者`),cell:({by:n})=>n&&t(lr,{of:n})},{title:o(`What changed
变更内容`),cell:n=>t(E,{text:Ed(n),job:e})},{title:o(`File
文件`),show:"minor",width:170,cell:({version:n,file:r})=>t("a",{href:je(e,"source",{version:n}),title:r,children:r??o(`Source
源码`)})},{title:o(`Commit
提交`),show:"minor",width:160,cell:({commit:n})=>n&&t(E,{text:sr(n)})}];function el({id:e,job:n}){let r=x(U(e,"/versions"),{on:["job"],job:e});return t(M,{of:r,children:({items:s})=>t(h,{children:[t(me,{of:r.data}),t(J,{label:o(`Versions
版本`),columns:Od(e),rows:s,keyOf:({version:a})=>String(a),isCurrent:({version:a})=>a===(Pe("to")||s[0]?.version),empty:""}),t(jd,{id:e,versions:s.map(({version:a})=>a),deleted:!n})]})})}H(["Backfills","回填"],["Graph","依赖图"],["History","历史"],["Schedule","计划"],["Source","源码"],["Trends","趋势"],["Versions","版本"]);var tl=[{name:"history",title:"History",View:$i},{name:"trends",title:"Trends",View:Zi},{name:"graph",title:"Graph",View:Di},{name:"schedule",title:"Schedule",View:Bi},{name:"backfills",title:"Backfills",View:Ti},{name:"versions",title:"Versions",View:el},{name:"source",title:"Source",View:zi}];function Dd({id:e,job:n}){let r=l=>l&&t("span",{class:"spaced",children:l.map(c=>t(zt,{id:`${n.namespace}/${c}`},c))}),s=!n.paused&&!n.shadow&&n.next&&t(h,{children:[t(_,{at:n.next,job:e})," · ",t(Bt,{at:n.next,job:e})]}),a=n.spec?.tasks.flatMap(({name:l,shards:c})=>typeof c?.max_failures=="number"?`${l}: ${c.max_failures}`:[]),i=n.paused&&t(h,{children:[t(_,{at:n.paused_at,job:e})," ",$e(n.pause?.by)]});return t(re,{rows:[[o(`Schedule
计划`),(n.schedules.length>0||!(n.after??n.triggers))&&t(qs,{job:{...n,after:[],triggers:[]}})],[o(`Triggers
触发器`),n.triggers?.map(zs).join(" · ")],[o(`Overlap applies per
重叠策略的分组参数`),n.spec?.overlap_by?.join(", ")],[o(`Limit of failed shards
失败分片上限`),a?.slice(0,10).join(", ")],[o(`Next
下次触发`),s],[n.next_delayed?.trigger==="repeat"?o(`Next repeat
下次循环`):o(`Delayed run
延迟运行`),n.next_delayed&&t("a",{href:dt(n.next_delayed.id),children:t(_,{at:n.next_delayed.not_before,job:e})})],[o(`Paused
暂停于`),i],[o(`Paused until
暂停至`),n.resumes_at&&t(_,{at:n.resumes_at,job:e})],[o(`Pause reason
暂停原因`),n.pause?.reason],[o(`Shadow mode
影子模式`),n.shadow&&o(`Scheduled times are recorded, but no run starts.
只记录计划时间，不启动运行。`)],[o(`Last success
上次成功`),t(_,{at:n.stats?.last_success_at,job:e})],[o(`Version
版本`),n.version],[Jd(n.after_when),r(n.after)],[o(`Followed by
下游作业`),r(n.followed_by)],...bi(n),[o(`Labels
标签`),n.labels&&t(Xe,{of:n.labels,to:l=>C("/ui/jobs",{label:l})})]]})}function Id({id:e,tab:n}){let r=x(U(e,"",{lang:ue.value}),{on:["job","run","fire"],job:e}),s=x(r.error?.status===404?U(e,"/versions"):null).data,a=tl.find(({name:u})=>u===n);if(!a)return t(_s,{});let i=r.data,l=i?[i]:[],{namespace:c,name:m}=Se(e),p=i&&t(h,{children:[t(I,{primary:!0,action:$s(l),shortcut:"r"}),t(I,{action:i.paused?Rs(l):Ps(l)}),t(I,{action:As(l)}),t("a",{class:"button",href:C("/ui/edit",{job:e}),children:[t(fe,{name:"edit"}),o(`Edit
编辑`)]}),t(I,{action:js(l)})]}),d=i?t(Hn,{job:i}):s&&t(R,{state:"deleted"});return t($,{title:`${K(e)} · ${o(a.title)}`,heading:t(Ne,{id:e}),aside:d,actions:p,zone:q(e),children:[!s&&t(ce,{of:r}),s&&t(v,{tone:"warn",children:[o(`This job has been deleted. Only its history is kept.
此作业已删除，仅保留其历史记录。`)," ",t("a",{href:je(e,"versions"),children:o(`Restore a version
恢复某个版本`)})]}),i?.description&&t("p",{class:"description",children:i.description}),i&&t(Dd,{id:e,job:i}),i&&t(di,{job:i}),i??s?t(h,{children:[t("nav",{class:"tabs","aria-label":o(`Views of the job
作业视图`),children:[tl.map(u=>t("a",{href:je(e,u.name),"aria-current":u===a?"page":void 0,children:o(u.title)},u.name)),t("a",{class:"away",href:C("/ui/timeline",{ns:c,job:m}),children:o(`Timeline
时间线`)}),t("a",{href:us(e),children:o(`Ledger
台账`)})]}),t(a.View,{id:e,job:i})]}):!r.error&&t(he,{})]})}function Jd(e){return e==="any"?o(`Runs after any of
上游作业（任一）`):e==="same_day"?o(`Runs for each day after
上游作业（同一天）`):o(`Runs after
上游作业`)}function Md(e){let n=typeof e=="string"&&/^(\s*[=+\-@＝＋－＠]|[\t\r\n])/.test(e)?`'${e}`:String(e??"");return/[",;\t\r\n]/.test(n)?`"${n.replaceAll('"','""')}"`:n}function nl(e){return`\uFEFF${e.map(n=>`${n.map(Md).join()}\r
`).join("")}`}var Bd=1e5,ol=["scheduled_at","until","count","namespace","job","version","outcome","reason","result","started_at","ended_at","run_id"],zd=e=>[...ol.map(n=>({count:1,...e})[n]),(e.failure??e.cause)?.text];async function qd(e){let{items:n,next_page_token:r,incomplete:s}=await Ws(C("/v1/fires",e),Bd),a=n.map(zd),i=document.createElement("a");i.href=URL.createObjectURL(new Blob([nl([[...ol,"cause"],...a])],{type:"text/csv"})),i.download=r?`ledger-newest-${a.length}.csv`:"ledger.csv",i.click(),URL.revokeObjectURL(i.href),r&&Ie(o(`The file contains the newest {n} rows. Choose a shorter period to export the others.
文件包含最新的 {n} 行。其余请缩短时间范围后导出。`,{n:a.length})),s&&Ie(Us(s))}function rl({filter:e}){let[n,r]=T(!1);return t("button",{onClick:()=>{n||(r(!0),qd(e).catch(a=>Ie(W(a).message)).finally(()=>r(!1)))},"aria-disabled":n,children:[t(fe,{name:"download"}),n?o(`Loading…
加载中…`):"CSV"]})}var Fo=e=>To(k(e),e.scheduled_at);function Wd({outcome:e,result:n,scheduled_at:r,started_at:s}){return!e&&F(r)>xe()?"committed":n??(e==="ran"&&s?"running":e)}function Vd({fire:e}){return t("span",{class:"spaced",children:[t(Jn,{state:Wd(e),reason:e.reason}),e.count!==void 0&&e.count>1&&t("a",{href:j({open:Fo(e)}),children:["×",A(e.count)]}),!!e.healed&&t(R,{state:"healed"})]})}var Hd=()=>[{title:o(`Due
计划时间`),width:Wt(),cell:e=>t("a",{href:j({open:Fo(e)}),children:t(_,{at:e.scheduled_at,job:k(e)})})},Bn(),{title:o(`Outcome
结果`),width:220,cell:e=>t(Vd,{fire:e})},{title:o(`Cause
原因`),least:200,cell:e=>t(ht,{of:e,job:k(e)})},{title:o(`Duration
耗时`),width:90,show:"wide",cell:e=>t(qt,{run:e})},{title:o(`Run
运行`),width:134,show:"minor",cell:e=>t(Y,{id:e.run_id??e.healed_by})}],Ud=["succeeded","failed","skipped","cancelled","ran","undecided"],Gd=[...Sr,"lost"];function Qd(){let{job:e,q:n,label:r}=Le();return[an(),e,n&&`*${n}*`,...r].filter(Boolean).join(" ")||o(`All jobs
所有作业`)}function Kd(){let e={...Le(),...Object.fromEntries(["outcome","reason","from","to"].map(a=>[a,y(a)]))},n=se("/v1/fires",e,{on:["fire","run"]}),r=Lt(n,Fo),s=t(h,{children:[t(Ct,{selection:r,actions:[xo(r.rows)]}),r.rows.length===0&&t(I,{action:ko(Le(),Qd(),q())}),t(rl,{filter:e})]});return t($,{title:o(`Ledger
台账`),fill:!0,actions:s,children:[t(ae,{children:[t(Ye,{}),t(Me,{name:"outcome",label:o(`Outcome
结果`),all:o(`Any outcome
所有结果`),words:Ud}),t(Me,{name:"reason",label:o(`Reason
原因`),all:o(`Any reason
所有原因`),words:Gd}),t(Qt,{})]}),t(Vt,{list:n,label:o(`Ledger
台账`),columns:Hd(),keyOf:Fo,selection:r,empty:o(`No due time matches the filter.
没有符合条件的记录。`)}),t(Co,{})]})}var Hr=["draining","maintenance","standby"],sl=(e,n)=>e.map(({name:r})=>({name:r,requires:{to:"administer"},perform:async s=>D("PUT",rn(r,"/status"),n(s))})),gn=(e,n=1/0)=>({verb:o(`Drain
排空`),icon:"pause",dangerous:!0,body:t(h,{children:[t("p",{children:o(`The node gets no new tasks. Tasks that have not started move to other nodes.
节点不再接收新任务，尚未启动的任务将转移到其他节点。`)}),e.filter(r=>r.status==="ready"&&!r.no_jobs).length>=n&&t(v,{tone:"warn",children:o(`No node would be left to run tasks, so no job could start.
将没有节点可接收任务，任何作业都无法启动。`)}),e.some(r=>r.needed_for_quorum)&&t(v,{tone:"warn",children:o(`If you stop this node now, the cluster loses its quorum and starts no jobs.
如果现在停止此节点，集群将失去法定人数，无法启动任何作业。`)}),t(V,{name:"deadline",label:o(`Deadline
截止期限`),placeholder:"30m",hint:o(`Tasks that are still running after this time are stopped and restarted on other nodes. Leave empty to let them finish.
届时仍在运行的任务将被终止并在其他节点启动。留空则等待其结束。`)}),t(Ce,{name:"force",label:o(`Stop running tasks immediately
立即终止运行中的任务`)}),t(ne,{name:"status",label:o(`Node status
显示状态`),options:Hr.map(r=>[r,L(r)])})]}),targets:sl(e.filter(r=>r.status!=="left"),r=>({status:Hr.find(s=>s===B(r,"status")),deadline:Zn(r,"deadline","30m"),force:r.has("force")}))}),bn=e=>({verb:o(`Return to service
重新启用`),icon:"play",body:t("p",{children:o(`The node gets new tasks again.
节点将重新接收任务。`)}),targets:sl(e.filter(n=>[...Hr,"faulty"].includes(n.set_status)),()=>({status:"ready"}))});H(["manual","手动"]);function Ur({run:e}){return e.delayed_until?t(R,{state:"delayed"}):t(R,{state:e.state==="pending"&&F(e.scheduled_at)>xe()?"committed":e.state})}var jo=()=>[{title:o(`Run
运行`),width:134,show:"minor",cell:e=>t(Y,{id:e.id})},Bn(),{title:o(`State
状态`),width:116,cell:e=>t(Ur,{run:e})},{title:o(`Due
计划时间`),width:Wt(),cell:e=>t("a",{class:"quiet",href:dt(e.id),tabIndex:-1,children:t(_,{at:zn(e),job:k(e)})})},{title:o(`Duration
耗时`),width:80,show:"minor",cell:e=>t(qt,{run:e})},{title:o(`Started by
发起者`),width:110,show:"minor",cell:e=>t("span",{title:`${Zo(e)}
${o(`Trigger
触发方式`)}: ${L(e.trigger)}`,children:Zo(e)})},{title:o(`Nodes
节点`),width:120,show:"wide",cell:e=>t(ft,{names:e.nodes})},{title:o(`Cause
原因`),least:220,cell:e=>t(ht,{of:e,job:k(e)})}],Zd=()=>jo().filter(({title:e})=>e!==o(`State
状态`)).map(e=>e.title===o(`Cause
原因`)?{...e,least:300}:e),Xd=["state","trigger","node","from","to","by","failure_group"];function Yd(){let e={...Le(),...Object.fromEntries(Xd.map(s=>[s,y(s)]))},n=se("/v1/runs",e,{on:["run"]}),r=Lt(n,s=>s.id);return t($,{title:o(`Runs
运行`),fill:!0,actions:t(Ct,{selection:r,actions:[Gn(r.rows),Qn(r.rows)]}),children:[t(ae,{children:[t(Ye,{}),t(Ae,{name:"node",label:o(`Node
节点`)}),t(Me,{name:"state",label:o(`State
状态`),all:o(`Any state
所有状态`),words:["pending","running","succeeded","failed","cancelled"]}),t(Me,{name:"trigger",label:o(`Trigger
触发方式`),all:o(`Any trigger
所有触发方式`),words:["schedule","manual","after","notify","boot","path","call","job","delayed","repeat","heal","backfill"]}),t(Qt,{}),t(Ae,{name:"by",label:o(`Period applies to
时段依据`),text:y("by")==="ended"?o(`End of the run
运行结束时间`):void 0}),t(Ae,{name:"failure_group",label:o(`Cause
原因`),text:o(`One group of failures
一组失败`)})]}),t(Vt,{list:n,label:o(`Runs
运行`),columns:y("state")==="failed"?Zd():jo(),keyOf:s=>s.id,selection:r,empty:o(`No run matches the filter.
没有符合条件的运行。`)})]})}var al=({trigger:e})=>e==="delayed"||e==="repeat";var ep=e=>[2,10,50].filter(n=>e>=n).length;function il(){let e=x("/v1/nodes/rtt",{on:["node"],every:1e4});return t(P,{title:o(`Round trips, in milliseconds
往返时延（毫秒）`),children:t(M,{of:e,children:({nodes:n,rtt_ms:r,regions:s})=>t("div",{class:"round-trips",tabIndex:0,role:"group","aria-label":o(`Round trips, in milliseconds
往返时延（毫秒）`),children:[t("table",{children:[t("thead",{children:t("tr",{children:[t("td",{}),n.map(a=>t("th",{scope:"col",children:a},a))]})}),t("tbody",{children:n.map((a,i)=>t("tr",{children:[t("th",{scope:"row",children:a}),r[i]?.map((l,c)=>t("td",{class:"ticking","data-shade":l===null||i===c?void 0:ep(l),children:i===c?"":l?.toFixed(l<10?1:0)??"?"},c))]},a))})]}),t("p",{class:"spaced",children:s.map(({regions:a,rtt_ms:i})=>t("span",{class:"tag ticking",children:[a.join(" ↔ ")," ",i.toFixed(1)]},a.join()))})]})})})}var ll=["region","label","version"],ml=e=>({region:o(`Region
区域`),label:o(`Label
标签`),version:o(`Version
版本`)})[e];function tp({by:e,name:n}){return n?e==="version"?t("span",{title:n,children:n}):t("a",{class:"name",href:_t({region:null,label:null,[e]:n}),title:n,children:n}):t(ge,{})}function cl({by:e,name:n,states:r,n:s}){if(s===0)return t(h,{children:"0"});let a=t(R,{state:r.at(-1)??"",children:A(s)});return e==="version"||!n?a:t("a",{href:_t({q:null,region:null,label:null,[e]:n,state:r.join()}),children:a})}var np=e=>[{title:ml(e),cell:({name:n})=>t(tp,{by:e,name:n})},{title:o(`Ready
就绪`),width:130,cell:({ready:n,nodes:r})=>`${A(n)} / ${A(r)}`},{title:o(`Unreachable
失联`),width:120,cell:({name:n,unreachable:r})=>t(cl,{by:e,name:n,states:["suspect","down"],n:r})},{title:o(`Faulty
故障`),width:100,show:"minor",cell:({name:n,faulty:r})=>t(cl,{by:e,name:n,states:["faulty"],n:r})},{title:o(`Out of service
已停用`),width:110,show:"minor",cell:n=>A(n.out_of_use)},{title:o(`Running
运行中`),width:90,show:"minor",cell:({running:n})=>A(n)},{title:o(`Load
负载`),width:240,cell:({load:n,capacity:r})=>t(Oe,{used:n,limit:r})}];function dl({summary:e}){let n=ll.find(i=>i===y("by"))??"region",r=o(`Workers: {ready} of {n} ready
工作节点：共 {n} 个，{ready} 个就绪`,{ready:e.workers.ready,n:e.workers.nodes}),s=ll.map(i=>[i,ml(i)]),a=e[`${n}s`];return t(P,{title:r,class:"worker-totals",actions:t(Fe,{label:o(`Group by
分组方式`),value:n,options:s,onChange:i=>Ue({by:i})}),children:[t(J,{label:r,columns:np(n),rows:a,keyOf:({name:i})=>i,empty:o(`None yet.
暂无。`)}),e.truncated&&a.length>=100&&t(v,{tone:"info",children:o(`Only the 100 largest groups are shown.
仅显示最大的 100 个分组。`)})]})}H(["leader","主节点"],["worker","工作节点"]);var Oo={on:["node","leader"],every:1e3},Do=(e={})=>x(C("/v1/nodes/summary",e),{on:["node"],every:3e3}),Io=e=>e&&e.servers.ready_for_jobs+e.workers.ready_for_jobs,Eo=e=>e.worker?o(`worker
工作节点`):e.leader?o(`leader
主节点`):e.voter?o(`voter
投票者`):o(`non-voter
无投票权`),Gr=({region:e,zone:n})=>[e,n].filter(Boolean).join(" / ");function Qr({node:e}){if(!e.lease_until)return t(ge,{});let n=F(e.lease_until)-xe();return n>0?t("span",{class:"ticking",children:Z(n)}):t(R,{state:"down",children:o(`expired
已过期`)})}function Kr({node:e}){let n=Ze(e.clock_offset??"");return Number.isNaN(n)?t(ge,{}):t("span",{class:"ticking",children:(n<=-.5?"−":"+")+Z(n)})}var Zr=({node:e})=>e.no_jobs?t(h,{children:o(`no jobs
不运行作业`)}):t(Oe,{used:e.load,limit:e.capacity});function pl({total:e=0,available:n=0}){return e?t(Oe,{used:e-n,limit:e,text:`${Math.round((1-n/e)*100)}%`}):t(ge,{})}function Xr({node:{name:e,fault:n,set_status:r,measured:s}}){return!n||r!=="faulty"&&!s?.probe?.error?null:t(v,{tone:"bad",children:o(`Tasks fail to start on node {node}: {why}
节点 {node} 无法启动任务：{why}`,{node:e,why:n.reason})})}var ul=()=>[{title:o(`Node
节点`),cell:({name:e})=>t("a",{class:"name",href:sn(e),title:e,children:e})},{title:o(`Status
状态`),width:130,cell:e=>t(R,{state:e.status})},{title:o(`Role
角色`),width:84,cell:e=>e.leader?t("strong",{children:Eo(e)}):Eo(e)},{title:o(`Load
负载`),width:180,cell:e=>t(Zr,{node:e})},{title:o(`Running
运行中`),width:80,show:"minor",cell:e=>A(e.running)},{title:o(`Memory
内存`),width:150,show:"wide",cell:({measured:e})=>t(pl,{total:e?.memory_total,available:e?.memory_available})},{title:o(`Disk
磁盘`),width:150,show:"wide",cell:({measured:e})=>t(pl,{total:e?.disk_total,available:e?.disk_available})},{title:o(`Lease
租约`),width:116,show:"minor",cell:e=>t(Qr,{node:e})},{title:o(`Clock
时钟偏差`),width:90,show:"wide",cell:e=>t(Kr,{node:e})},{title:o(`Region
区域`),show:"minor",cell:e=>Gr(e)||t(ge,{})},{title:o(`Version
版本`),show:"minor",cell:({version:e})=>t("span",{title:e,children:e})}],op=100,rp=["ready","suspect,down","faulty","draining","maintenance","standby","left"];function sp({summary:e}){let{q:n,label:r}=Le(),s={q:n,label:r,region:y("region").trim(),state:y("state")},a=Do(s).data?.workers,i=C("/v1/nodes",{role:"worker",...s,page_token:y("page"),per_page:op}),l=x(i,Oo),c=Lt(l,({name:d})=>d),m=l.data?.next_page_token,p=l.data?.items.length??0;return t(P,{title:o(`Workers
工作节点`),class:"workers",actions:t(Ct,{selection:c,actions:[gn(c.rows,Io(e)),bn(c.rows)]}),children:[t(ae,{children:[t(St,{name:"q",label:o(`Filter by name
按名称筛选`),main:!0}),t(St,{name:"region",label:o(`Region
区域`)}),t(St,{name:"label",label:o(`Label: key=value
标签：键=值`)}),t(Me,{name:"state",label:o(`Status
状态`),all:o(`Any state
所有状态`),words:rp})]}),t(ce,{of:l}),t(J,{label:o(`Workers
工作节点`),columns:ul().filter(({title:d})=>d!==o(`Role
角色`)),rows:l.data?.items??(l.error&&[]),outdated:l.of!==i,keyOf:({name:d})=>d,selection:c,empty:o(`No worker matches.
没有符合条件的工作节点。`)},i),t("div",{class:"pager",children:[p>0&&a&&t("span",{children:o(`Showing {shown} of {n} worker|Showing {shown} of {n} workers
显示 {shown} 个，共 {n} 个工作节点`,{shown:p,n:a.nodes+a.left})}),m&&t("a",{href:j({page:m}),children:o(`Next page
下一页`)}),y("page")&&t("a",{href:j({page:null}),children:o(`First page
第一页`)})]})]})}function ap(){let e=x("/v1/nodes?role=server&per_page=1000",Oo),n=Do().data,r=Lt(e,({name:s})=>s);return t($,{title:o(`Nodes
节点`),actions:t(Ct,{selection:r,actions:[gn(r.rows,Io(n)),bn(r.rows)]}),children:[t(ce,{of:e}),e.data?.items.map(s=>t(Xr,{node:s},s.id)),t(J,{label:o(`Nodes
节点`),columns:ul(),rows:e.data?.items??(e.error&&[]),keyOf:({name:s})=>s,selection:r,empty:""}),n&&n.workers.nodes+n.workers.left>0&&t(h,{children:[t(dl,{summary:n}),t(sp,{summary:n})]}),t(il,{})]})}function ip({error:{kind:e,namespace:n,job:r,text:s,fix:a,since:i,more:l}}){return t(v,{tone:"warn",children:[t("div",{class:"spaced",children:[t("strong",{children:L(e)}),t(_,{at:i}),n&&r&&t(Be,{id:k({namespace:n,job:r})})]}),t("div",{children:at(s)}),t("div",{children:o(`Suggested fix: {fix}
建议的处理方法：{fix}`,{fix:a})}),l&&t("div",{children:o(`Further errors of this kind: {more}
另有 {more} 个同类错误`,{more:l})})]})}function fl({total:e,available:n}){return t(Oe,{used:e-n,limit:e,text:`${mn(e-n)} / ${mn(e)}`})}var Yr=(e=[])=>e.length>0&&e.map(n=>t("div",{children:n},n)),hl=({job:e,task:n,node:r,error:s})=>`${e}/${n} · ${s??r}`;function lp({node:{name:e,fault:n,measured:r,quarantined:s}}){let a=x(s?rn(e,"/details"):null,{on:["node","run"]}).data,i=r?.probe;return!n&&!s?null:t("div",{class:"card padded",children:t(re,{rows:[[o(`Failed starts
失败的启动`),Yr([...new Set(n?.failed.map(hl))])],[o(`Successful starts on other nodes
其他节点上成功的启动`),Yr([...new Set(n?.worked?.map(hl))])],[o(`Latest probe
最近一次探测`),n&&i?.fault===n.index&&(i.error??L("succeeded"))],[o(`Quarantined tasks
已隔离的任务`),Yr(a?.quarantined.map(({job:l,task:c,reason:m})=>`${l}/${c} · ${m}`))]]})})}function cp({node:e}){let n=e.measured,r=e.status_set_at&&t(h,{children:[L(e.set_status)," · ",t(_,{at:e.status_set_at})," ",$e(e.status_set_by)]});return t(h,{children:[t("div",{class:"card padded",children:t(re,{rows:[[o(`Load
负载`),t(Zr,{node:e})],[o(`Processors
处理器`),n&&t(Oe,{used:n.average,limit:n.cores,text:`${n.average.toFixed(2)} / ${n.cores}`})],[o(`Memory
内存`),n&&t(fl,{total:n.memory_total,available:n.memory_available})],[o(`Disk
磁盘`),n&&t(fl,{total:n.disk_total,available:n.disk_available})]]})}),t(re,{rows:[[o(`Role
角色`),Eo(e)],[o(`Status
状态`),r],[o(`Deadline
截止期限`),e.evict_at&&t(_,{at:e.evict_at})],[o(`Last contact
最近联系`),t(Bt,{at:e.last_contact})],[o(`Lease
租约`),t(Qr,{node:e})],[o(`Clock
时钟偏差`),t(Kr,{node:e})],[o(`Log index
日志索引`),!e.worker&&e.applied_index&&t("span",{class:"ticking",children:A(e.applied_index)})],[o(`Address
地址`),e.http],[o(`Join token
加入令牌`),e.enrollment?.token],[o(`Namespaces
命名空间`),e.enrollment?.namespaces.join(", ")],[o(`Region
区域`),Gr(e)],[o(`Version
版本`),[e.version,e.os,e.arch].filter(Boolean).join(" · ")],[o(`Joined
加入时间`),t(_,{at:e.joined_at})],[o(`Last crash
最近一次崩溃`),e.crashes&&t(_,{at:e.crashes.at(-1)})],[o(`Certificate expiry
证书到期时间`),n?.findings?.expiries?.map(({subject:s,until:a})=>t("div",{children:[t(_,{at:a})," ",t("small",{children:s})]},s))],[o(`Labels
标签`),e.labels&&t(Xe,{of:e.labels})]]}),n?.disk_nearly_full&&t(v,{tone:"warn",children:n.output_cut?o(`The disk is full: output of jobs is not stored.
磁盘已满，作业输出不再保存。`):o(`The disk is nearly full.
磁盘即将写满。`)}),n?.backup_error&&t(v,{tone:"warn",children:o(`The node's last backup failed: {why}
最近一次备份失败：{why}`,{why:n.backup_error})}),n?.findings?.errors?.map((s,a)=>t(ip,{error:s},a))]})}function mp({node:e}){let n=x(C("/v1/runs",{namespace:"*",node:e,per_page:50}),{on:["run"]});return t(P,{title:o(`Latest runs
最近的运行`),actions:t("a",{href:C("/ui/runs",{node:e}),children:o(`All
全部`)}),children:[t(me,{of:n.data}),t(M,{of:n,children:({items:r,incomplete:s})=>t(J,{label:o(`Latest runs
最近的运行`),columns:jo(),rows:r,keyOf:({id:a})=>a,empty:s?o(`None of the stored records match.
已保存的记录中没有匹配项。`):o(`None yet.
暂无。`)})})]})}function dp({name:e}){let n=x(rn(e,"/details"),Oo),r=Do().data,s=n.data?.node,a=n.error?.status===404?{data:{}}:n,i=s?[s]:[],l=t(h,{children:[t(I,{primary:!0,action:bn(i)}),t(I,{action:gn(i,Io(r))})]});return t($,{title:s?.name??e,aside:s&&t(h,{children:[t(R,{state:s.status}),t(Hs,{silence:s.silence})]}),actions:l,children:t(M,{of:a,children:()=>s?t(h,{children:[t(Xr,{node:s}),t(lp,{node:s}),t(cp,{node:s}),t(aa,{node:s.name}),t(mp,{node:s.name})]}):t(v,{tone:"bad",children:o(`There is no node {node}.
节点 {node} 不存在。`,{node:e})})})})}function pp({outcome:e,signal:n,exit_code:r,error:s="",note:a,late_result:i,idle_timeout:l}){let c=l&&o(`stopped because it printed nothing for {duration} (idle_timeout)
因 {duration} 内没有任何输出而被停止（idle_timeout）`,{duration:l}),p=(e==="failed"||e==="not_yet"||e==="skipped")&&!s?n?o(`killed by {signal}
被信号 {signal} 终止`,{signal:n}):o(`exit code {code}
退出码 {code}`,{code:String(r)}):s,d=i&&!i.counted?o(`its node reported later: {outcome}
所在节点事后报告：{outcome}`,{outcome:L(i.outcome??"")}):"";return[c,p,d,a].filter(Boolean).join("; ")}var up=e=>!!(e.node||e.started_at);function fp(e,n){let r=e.shards>1||n.name?`${e.name}/${n.name??n.shard}`:e.name,s=n.wait?"waiting":n.state,i=[...n.past??[],...up(n.attempt)?[n.attempt]:[]].map(p=>{let u=!p.node&&p.outcome==="succeeded"?n.reason:p.outcome?pp(p):n.waiting;return{key:`${e.name} ${n.shard} ${p.number}`,name:r,task:e,shard:n,attempt:p,state:p.outcome??s,why:u?.length?u:p.placed??"",cause:p.outcome?void 0:n.waiting_cause}}),l=i.at(-1)?.state===s,c=i.length===0||["pending","skipped","succeeded"].includes(n.state);if(l||!c)return i;let m=n.waiting??n.reason??"";return[...i,{key:`${e.name} ${n.shard}`,name:r,task:e,shard:n,state:s,why:m,cause:n.waiting_cause}]}function gl({tasks:e=[]}){return e.flatMap(n=>{let r=new Set(n.items?.filter(({state:d})=>d==="skipped").map(({name:d})=>d)),a=(n.left_out??[]).filter(d=>!r.has(d)).map(d=>{let u=`${n.name}/${d}`;return{key:u,name:u,task:n,state:"skipped",why:o(`no shard: the node was unreachable, faulty or outdated when the task started
没有分片：任务启动时该节点无法访问、有故障或版本过旧`)}}),i=n.marked_done?o(`Marked as done
标记为完成`):n.reason??"",l={key:n.name,name:n.name,task:n,state:n.state,why:i};if(!n.items?.length)return[l];let c=n.state==="skipped"&&!n.skipped,m=n.state==="failed"?n.shards-n.items.length:0,p=m>0?[{...l,why:o(`Shards that were not started: {n}
未启动的分片：{n} 个`,{n:m})}]:[];return[...n.items.flatMap(d=>fp(n,d)),...a,...c||n.marked_done?[l]:p]})}var on=({attempt:e})=>!!(e?.started_at&&e.node);function es(e){let n=e.filter(on),r=n.find(({shard:s,task:a})=>s?.state==="failed"&&!a.marked_done)?.shard;return n.findLast(({shard:s})=>s===r)??n.find(({state:s})=>s==="running")??n.at(-1)}function bl(e,n,r="",s=""){let a=e.filter(i=>i.task.name===n&&(r===""||i.shard?.shard===Number(r)));return s!==""?a.find(i=>i.attempt?.number===Number(s)):(r===""?es(a):a.findLast(on))??a.at(-1)}var hp=/[^\r]{1,1000}/gu;function yl(e){return e.streams.map(n=>({...n,lines:e.lines.filter(({stream:r})=>r===n.stream)}))}function gp(e){let n=[],r,s=({stream:a,offset:i,time:l,text:c})=>{let m=Math.max(Date.parse(l??"")||0,n.at(-1)?.time??0),p=c.replace(/\r?\n$/,"");(p.length<=1e3&&!p.includes("\r")?[p]:p.match(hp)??[""]).forEach((u,g)=>n.push({stream:a,offset:i,piece:g,time:m,text:u}))};for(let a of e.flatMap(i=>i.lines))r=r?{...r,text:r.text+a.text}:a,a.text.endsWith(`
`)&&(s(r),r=void 0);return r&&s(r),n}function bp(e,{offset:n,first:r,next:s,size:a},i){let l=!i.at(-1)?.lines.at(-1)?.text.endsWith(`
`),c=n>r&&e[1]?.piece===0?1:0,m=s<a&&l&&e.at(-1)?.piece===0?e.length-1:e.length;return c<m?e.slice(c,m):e}var Jo=class{streams=new Map;sizes=new Map;rows=[];endsFirst={};reset(n){this.streams.clear(),this.sizes.clear(),this.append(n)}append(n){let r=this.streams.size===0;for(let s of yl(n)){let a=this.streams.get(s.stream)??[],i=a.at(-1)?.next===s.offset;this.sizes.set(s.stream,s.size),!(i&&s.lines.length===0)&&(this.streams.set(s.stream,wl(i?[...a,s]:[s],"oldest")),r=!0)}r&&this.merge()}prepend(n,r){let s=this.streams.get(n)??[],a=r.flatMap(yl),[i]=s;i&&a.at(-1)?.next===i.offset?this.streams.set(n,wl([...a,...s],"newest")):i&&(i.first=i.offset),this.merge()}merge(){let n=this.ranges.map(p=>{let d=this.streams.get(p.stream)??[];return{...p,rows:bp(gp(d),p,d)}}),r=n.filter(({offset:p,first:d})=>p>d).map(({stream:p,rows:d})=>({stream:p,time:d[0]?.time??0})),s=n.filter(({next:p,size:d})=>p<d).map(({stream:p,rows:d})=>({stream:p,time:d.at(-1)?.time??1/0})),[a]=r.sort((p,d)=>d.time-p.time),[i]=s.sort((p,d)=>p.time-d.time);this.endsFirst={above:a?.stream,below:i?.stream};let[l,c]=[a?.time??0,i?.time??1/0],m=({time:p})=>l>c||p>=l&&p<=c;this.rows=n.flatMap(({rows:p})=>p.filter(m)).sort((p,d)=>p.time-d.time)}get ranges(){return[...this.streams].map(([n,r])=>({stream:n,offset:r[0]?.offset??0,next:r.at(-1)?.next??0,first:r.reduce((s,a)=>Math.max(s,a.first),0),size:this.sizes.get(n)??0}))}get extent(){let n=r=>this.ranges.reduce((s,a)=>s+Math.max(r(a),0),0);return{before:n(r=>r.offset-r.first),behind:n(r=>r.size-r.next),size:n(r=>r.size)}}};function wl(e,n){let r=()=>(e.at(-1)?.next??0)-(e[0]?.offset??0),s=()=>e.reduce((a,i)=>a+i.lines.length,0);for(;e.length>1&&(r()>1048576||s()>2e4);)e.splice(n==="oldest"?0:-1,1);return e}var yp=32768,ts=65536,wp=8192,vp=4*ts,yn=({run:e,...n},r={})=>Ee(e,"/logs",{...n,...r}),Mo=class{constructor(n){this.ref=n}ref;buffer=new Jo;missing="";tailOnly=!1;async read(n){let r=await Pn(yn(this.ref,{format:"lines",limit:ts,...n}));return this.missing=r.headers.get("X-Rota-Log-Missing")??"",this.tailOnly=r.headers.get("X-Rota-Log-Source")==="tail",await r.json()}async toEnd(){this.buffer.reset(await this.read({tail:yp}))}async toStart(){this.buffer.reset(await this.read({offset:0}))}async toLine({stream:n,offset:r,time:s}){let a=n==="both"?{offset:0}:{[`${n}_offset`]:Math.max(r-wp,0),since:s??void 0};this.buffer.reset(await this.read(a))}async newer(n){if(this.tailOnly||n&&this.buffer.extent.behind>vp)return this.toEnd();let r=Object.fromEntries(this.buffer.ranges.map(({stream:i,next:l})=>[`${i}_offset`,l])),s=this.buffer.ranges.every(({next:i,size:l})=>i<l),a=await this.read({...r,stream:s&&!n?this.buffer.endsFirst.below:void 0});if(a.streams[0]?.stream==="both")return this.toEnd();this.buffer.append(a)}async older(){let n=this.buffer.ranges.find(({stream:l})=>l===this.buffer.endsFirst.above);if(!n)return;let{stream:r,offset:s,first:a}=n,i=[];for(let l=Math.max(a,s-ts);l<s;){let c=await this.read({stream:r,offset:l,limit:s-l});if(this.tailOnly)return this.toEnd();if(i.push(c),l=Math.max(c.streams[0]?.next??s,l+1),c.lines.length===0)break}this.buffer.prepend(r,i)}};var Bo=500,vl=e=>e.replace(/[\\^$.*+?()[\]{}|]/g,"\\$&");async function kl(e,n,r){let s=[],a={},i={};for(let l=!0;l;){let m=await(await Pn(yn(e,{grep:vl(n),ignore_case:"true",...a}),{signal:r})).json();if(s.push(...m.lines),s.length>Bo)return{lines:s.slice(0,Bo),limited:!0};l=!1;for(let{stream:p,next:d,size:u}of m.streams.filter(({stream:g})=>g!=="both"))a[`${p}_offset`]=d,l||=d<Math.min(i[p]??=u,u)}return{lines:s,limited:!1}}function xl(e,n){let r=e.replace(/\x1b\[[0-9;]*m/g,"").replace(/\r?\n$/,""),s=new RegExp(vl(n),"iu").exec(r);if(!s)return[r.slice(0,1e3),"",""];let a=s.index+s[0].length;return[s.index>60?`…${r.slice(s.index-40,s.index)}`:r.slice(0,s.index),s[0],r.slice(a,a+1e3)]}var kp=250;function Tl({attempt:{run:e,task:n,shard:r,attempt:s},text:a,running:i,zone:l,onChoose:c}){let[m,p]=T();if(oe(()=>{let g=new AbortController,f=setTimeout(()=>{kl({run:e,task:n,shard:r,attempt:s},a,g.signal).then(b=>g.signal.aborted||p({text:a,found:b}),b=>g.signal.aborted||p({text:a,error:W(b).message}))},kp);return()=>{clearTimeout(f),g.abort()}},[e,n,r,s,a,i]),m?.text!==a)return t(he,{});if(!m.found)return t(v,{tone:"bad",children:m.error});let{lines:d,limited:u}=m.found;return t("div",{class:"matches",children:[t("small",{role:"status",children:u?o(`The first {count} matching lines
前 {count} 个匹配的行`,{count:Bo}):o(`Matching lines: {count}
匹配的行数：{count}`,{count:d.length})}),d.map(g=>{let[f,b,w]=xl(g.text,a);return t("button",{class:g.stream,onClick:()=>c(g),children:[t("span",{class:"stamp",children:g.time&&Te(Date.parse(g.time),l).slice(11,19)}),t("bdi",{children:[t(wt,{text:f}),t("mark",{children:t(wt,{text:b})}),t(wt,{text:w})]})]},`${g.stream} ${g.offset}`)})]})}H(["off","已关闭"]);var jt=18,ns=100,xp=400;function Tp({buffer:e},{loaded:n,complete:r},s){let{behind:a}=e.extent;return s.leap??!n?s.leap??"end":s.nearTop&&e.endsFirst.above?"older":(s.following||s.nearBottom)&&(a>0||!r)?"newer":void 0}function Cp(e,n,r){let[s,a]=T({reads:0,loaded:!1,complete:!1}),i=te(!1),l=Tp(e,s,n),{running:c,following:m}=n;return oe(()=>{if(!l||i.current)return;let p=async()=>{i.current=!0;let g={loaded:!0,error:void 0,...l!=="older"&&{complete:!c}};try{typeof l=="object"?await e.toLine(l):l==="newer"?await e.newer(m):await e[{start:"toStart",end:"toEnd",older:"older"}[l]](),l!=="older"&&l!=="newer"&&r()}catch(f){g={error:W(f).message}}i.current=!1,a(f=>({...f,...g,reads:f.reads+1}))},d=l==="newer"&&c&&(m||e.buffer.extent.behind===0),u=setTimeout(()=>{p()},s.error?Jt:d?xp:0);return()=>clearTimeout(u)},[e,l,c,m,s,r]),s}var _p=(e,n)=>e.stream===n.stream&&e.offset===n.offset&&e.piece===n.piece,Cl=(e,n)=>e.stream===n?.stream&&e.offset===n.offset;function _l({attempt:e,job:n,running:r,title:s,actions:a}){let[i]=T(()=>new Mo(e)),[l,c]=T(!0),[m,p]=T(),[d,u]=T(""),[g,f]=T(),b=te(null),w=te({rows:[],scrolled:0}),[S]=T(()=>()=>{w.current.rows=[],p(void 0)}),{rows:O,extent:Q}=i.buffer,{top:de,bottom:pe,first:ie,last:Ve}=Wn(b,O.length,jt),ct=l?O.length<ns:de<ns,ke=Cp(i,{running:r,following:l,nearTop:ct,nearBottom:pe>O.length-ns,leap:m},S);!l&&O!==w.current.rows&&(w.current.scrolled=b.current?.scrollTop??0),_e(()=>{let[N,ee]=[b.current,w.current];if(!N||ee.rows===O&&!l)return;let ye=Math.max(Math.floor(ee.scrolled/jt),Math.min(2,ee.rows.length-1)),ot=ee.rows[ye],kn=ot?O.findIndex(Wo=>_p(Wo,ot)):-1,Ml=Math.max(O.findIndex(Wo=>Cl(Wo,g))-3,0)*jt;N.scrollTop=l?N.scrollHeight:kn<0?Ml:ee.scrolled+(kn-ye)*jt,w.current={rows:O,scrolled:N.scrollTop},N.dispatchEvent(new Event("scroll"))},[O,l,g]);let vt=({currentTarget:N})=>{let ee=N.scrollHeight-N.scrollTop-N.clientHeight<jt/2;!ee&&N.scrollTop<w.current.scrolled&&c(!1),ee&&N.scrollTop>w.current.scrolled&&Q.behind===0&&c(!0),w.current.scrolled=N.scrollTop},He=N=>{c(N==="end"),f(typeof N=="object"?N:void 0),p(N)},kt=q(n),vn=`${e.task}/${e.shard} #${e.attempt}`,qo=Q.before===0&&i.buffer.ranges.some(N=>N.first>0);return t("section",{class:"card log","aria-label":o(`Log of {attempt}
{attempt} 的日志`,{attempt:vn}),children:[t("div",{class:"card-head",children:[t("h2",{children:s}),t("div",{class:"actions",children:[t("small",{children:mn(Q.size)}),t("input",{type:"search","aria-label":o(`Search the output
搜索输出`),placeholder:o(`Search the output
搜索输出`),maxLength:200,spellcheck:!1,autocomplete:"off",value:d,onInput:N=>u(N.currentTarget.value)}),t("button",{onClick:()=>He("start"),children:o(`Start
开头`)}),t("button",{"aria-pressed":l,onClick:()=>He("end"),children:r?o(`Follow
跟随`):o(`End
末尾`)}),t("a",{class:"button icon-button",href:ms(yn(e)),download:`${e.run}-${e.task}-${e.shard}-${e.attempt}.log`,"aria-label":o(`Download
下载`),title:o(`Download
下载`),children:t(fe,{name:"download"})}),a]})]}),ke.error&&t(v,{tone:"bad",children:ke.error}),i.missing&&t(v,{tone:"warn",children:o(`Some of the output is missing: {why}
部分输出缺失：{why}`,{why:i.missing})}),qo&&de===0&&t(v,{tone:"info",children:o(`The beginning was dropped: the task printed more than its output_limit.
输出超过 output_limit，开头部分已丢弃。`)}),d&&t(Tl,{attempt:e,text:d,running:r,zone:kt,onChoose:He}),t("div",{class:"lines",ref:b,tabIndex:0,role:"group","aria-label":vn,onScroll:vt,children:[t("div",{style:{height:`${O.length*jt}px`,paddingTop:`${ie*jt}px`},children:O.slice(ie,Ve).map(({stream:N,offset:ee,piece:ye,time:ot,text:kn})=>t("div",{class:N,"aria-current":Cl({stream:N,offset:ee},g)||void 0,children:[t("span",{class:"stamp",children:ot>0&&ye===0&&Te(ot,kt).slice(11,19)}),t("bdi",{children:t(wt,{text:kn})})]},`${N} ${ee} ${ye}`))}),!ke.loaded&&!ke.error&&t(he,{}),ke.loaded&&O.length===0&&t(z,{children:r?o(`There is no output yet. The program may be buffering it.
尚无输出。程序可能会缓冲输出，直到积累更多内容或结束。`):o(`There is no output.
没有输出。`)})]})]})}var os=4;function Sl(e){let n=Dt("task").slice(0,os).flatMap((r,s)=>bl(e,r,Dt("shard")[s],Dt("attempt")[s])??[]);return n.length>0?[...new Set(n)]:[es(e)??[]].flat()}function zo(e){let n=e.length>1?e.filter(r=>r.attempt):e;return j({task:n.map(({task:r})=>r.name),shard:n.flatMap(({shard:r})=>r?String(r.shard):[]),attempt:n.flatMap(({attempt:r})=>r?String(r.number):[])})}function Sp({run:e,one:n,others:r}){let{task:s,shard:a,attempt:i,name:l,state:c}=n,m=t(h,{children:[t("span",{class:"clip",children:[l," ",i&&`#${i.number}`]}),t(R,{state:c})]}),p=r.length>0&&t("a",{class:"button icon-button",href:zo(r),"aria-label":o(`Close
关闭`),title:o(`Close
关闭`),children:t(fe,{name:"cross"})});if(!a||!i||!on(n))return t(P,{title:m,actions:p,children:t(z,{children:[t("p",{children:s.wait_driver?o(`This task starts no process, so it has no log.
此任务不启动进程，因此没有日志。`):o(`The task has not started, so there is no log.
尚未启动，因此没有日志。`)}),s.child_run_id&&t("p",{children:[o(`Called run
被调用的运行`)," ",t(Y,{id:s.child_run_id})]}),n.why&&t(E,{cause:n.cause,text:n.why,job:k(e)})]})});let d={run:e.id,task:s.name,shard:a.shard,attempt:i.number};return t(_l,{attempt:d,job:k(e),running:!i.outcome,title:m,actions:p})}function Pp({one:{name:e,attempt:n}}){return n?.call?.executor?t(re,{rows:[[o(`Task
任务`),`${e} #${n.number}`],[o(`Executor
执行器`),n.call.executor],[o(`Log ID
日志 ID`),t("code",{children:n.call.log_id})]]}):null}function Pl({run:e,shown:n}){return t(h,{children:[n.map(r=>t(Pp,{one:r},r.key)),t("div",{class:"logs",children:n.map(r=>t(Sp,{run:e,one:r,others:n.filter(s=>s!==r)},r.key))})]})}function Rl({progress:{percent:e,message:n}}){let r=Math.floor(e);return t("span",{title:n,children:[t("span",{class:"meter",role:"progressbar","aria-label":o(`Reported progress
任务报告的进度`),"aria-valuenow":r,children:t("span",{class:"track",style:{width:"40px",marginBottom:"1px"},children:t("span",{class:"busy",style:{width:`${e}%`}})})})," ",r,"% ",n]})}function Rp({one:{attempt:e,state:n},span:r}){if(!e?.started_at)return null;let s=l=>Math.min(Math.max(Gs(l,r),0),1)*100,[a,i]=[s(F(e.started_at)),s(F(e.ended_at)||r.to)];return t("div",{class:"gantt",children:t("span",{class:Je(n).tone,style:{left:`${a}%`,width:`${i-a}%`}})})}function Ap({task:e,why:n}){let r=e.state==="waiting"?e.depends_on:void 0;return n||(r?.length?o(`after {job}
在 {job} 之后`,{job:r.slice(0,5).join(", ")+(r.length>5?", …":"")}):"")}var Al=()=>document.querySelector(".logs")?.scrollIntoView({block:"nearest"}),rs=100;function Lp(e,n,r){let s=c=>[...new Set(c.flatMap(({attempt:m})=>m?.node||[]))],a=mt(()=>s(e),[e]),i=a.length>rs?s(e.slice(n,r+1)).slice(0,rs):a,l=x(i.length>0?C("/v1/nodes",{id:[...i].sort().join()}):null,{on:["node"]});return new Map(l.data?.items.map(({id:c,name:m})=>[c,m]))}function Ll({run:e,tries:n,shown:r}){let[[s,a],i]=T([0,rs]),l=xn((f,b)=>i([f,b]),[]),c=Lp(n,s,a),m=mt(()=>n.reduce((f,b)=>Math.min(f,F(b.attempt?.started_at)||1/0),1/0),[n]),p={from:m,to:Math.max(F(e.ended_at)||Rn.value,m+1)},d=m<1/0&&t("span",{class:"gantt-axis",children:[t("span",{children:"0"}),t("span",{children:Z(p.to-m)})]}),u=mt(()=>n.some(({attempt:f})=>f?.call),[n]),g=[{title:o(`Task
任务`),share:22,cell:f=>t("a",{href:zo([f]),onClick:Al,title:f.name,"aria-current":r.includes(f)||void 0,children:[f.name," ",f.attempt&&t("span",{class:"muted",children:["#",f.attempt.number]})]})},{title:o(`State
状态`),width:164,cell:({state:f})=>t(R,{state:f})},{title:u?o(`Executor or node
执行器或节点`):o(`Node
节点`),width:u?190:100,show:"minor",cell:({attempt:f})=>f?.call?.executor?t("a",{href:C("/ui/executors",{ns:e.namespace,app:f.call.app}),title:f.call.executor,children:f.call.executor.replace(/^http:\/\/|\/$/g,"")}):t(ft,{names:[c.get(f?.node??"")]})},{title:o(`Timeline
时间线`),show:"minor",head:d||void 0,cell:f=>t(Rp,{one:f,span:p})},{title:o(`Duration
耗时`),width:84,show:"minor",cell:({attempt:f})=>f?.outcome&&!f.ended_at?t(ge,{}):t(Mn,{from:f?.started_at,to:f?.ended_at})},{title:o(`Details
详情`),cell:f=>{let b=f.attempt===f.shard?.attempt&&!f.shard?.waiting&&f.shard?.progress;if(b)return t(Rl,{progress:b});let w=f.attempt===f.shard?.attempt&&(f.shard?.child_run_id??f.task.child_run_id),S=Ap(f);return t(h,{children:[w&&t(Y,{id:w})," ",(S||!w)&&t(E,{cause:f.cause,text:S,job:k(e)})]})}},{title:o(`Show this log beside the others
并排显示此日志`),head:t(Vn,{children:o(`Show this log beside the others
并排显示此日志`)}),width:48,cell:f=>on(f)&&!r.includes(f)&&t("a",{class:"button icon-button plain pin",onClick:Al,href:zo([...r.slice(0,os-1),f]),"aria-label":o(`Show this log beside the others
并排显示此日志`),title:o(`Show this log beside the others
并排显示此日志`),children:t(fe,{name:"split"})})}];return t(J,{label:o(`Attempts
尝试`),tall:!0,columns:g,rows:n,onRange:l,keyOf:({key:f})=>f,isCurrent:f=>r.includes(f),empty:""})}var wn=20,Nl=e=>e.slice(0,wn).join(", ")+(e.length>wn?", …":"");function Np({task:e,shards:n,run_id:r,for:s}){return`${(e&&n?o(`{n} shard of {task}|{n} shards of {task}
{task} 的 {n} 个分片`,{n,task:e}):e)??o(`steps that could not be checked
无法检查的步骤`)} (${s??r})`}var $l=e=>Nl(Object.values(e.unstarted??{}).flat().map(Np));function $p({plan:e}){let n=(...r)=>Nl(e.tasks.filter(({action:s})=>r.includes(s)).map(({name:s})=>s));return t(re,{rows:[[o(`Kept
保留`),n("keep")],[o(`Marked as done
标记为完成`),n("mark_done")],[o(`Passed without running
未运行即跳过`),$l(e)],[o(`Will run
将运行`),n("continue","repeat","add")],[o(`Skipped or removed
跳过或移除`),n("skip","remove")],[o(`New workspace
新工作区`),e.new_workspace]]})}async function Fp(e,n){let r=s=>D("POST",Ee(e.id,"/retry/plan"),s);try{return t($p,{plan:await r(n)})}catch(s){if(W(s).status!==409||!n.mark_done||n.mark_unstarted)throw s;let a=await r({...n,mark_unstarted:!0}).then($l,()=>"");if(!a)throw s;return t(v,{tone:"warn",children:o(`These steps never ran: {steps}. To run them, retry each called run, where you can mark the failed step as done, and then retry this run. To pass them without running, select the option above.
以下步骤从未运行：{steps}。若要运行它们，请先重试各个被调用的运行（可在其中将失败的步骤标记为完成），再重试本次运行。若要直接跳过，请勾选上方的选项。`,{steps:a})})}}function jp({run:{tasks:e=[],cancelling:n}}){let r=["failed","cancelled","upstream_failed"].flatMap(a=>e.filter(i=>i.state===a&&i.wait_driver!=="approval"));if(r.length===0)return null;let s=o(`Mark as done, if you have done the work by hand
将已手动处理的任务标记为完成`);return t("div",{class:"field",role:"group","aria-label":s,children:[s,t("div",{class:"spaced",children:[r.slice(0,wn).map(({name:a,shards:i,state:l})=>t(Ce,{name:"done",value:a,label:i<=1?a:l==="failed"&&!n?o(`{task} (its failed shards)
{task}（失败的分片）`,{task:a}):o(`{task} (all {n} shards; with max_failures, only those that started)
{task}（全部 {n} 个分片；设置了 max_failures 时仅限已启动的分片）`,{task:a,n:i})},a)),r.length>wn&&o(`and {n} more
另有 {n} 项`,{n:r.length-wn})]}),r.some(a=>a.wait_driver==="job")&&t(Ce,{name:"unstarted",label:o(`In the called runs, also pass the steps that never ran
同时跳过被调用运行中从未运行的步骤`)})]})}var Fl=e=>t("p",{children:o(`The run continues with version {to} instead of {from}.
此运行将使用版本 {to} 继续，而不是版本 {from}。`,{to:e.current_version??0,from:e.version})});function jl({run:e}){if(!e.current_version)return null;let n=Nt(e)?o(`Continue with the current version
用当前版本继续`):o(`Retry with the current version
用当前版本重试`),r={from:String(e.version),to:String(e.current_version),action:n};return t(v,{tone:"warn",children:o(`This uses version {from} of the job. To use version {to}, choose “{action}” instead.
此操作使用作业的版本 {from}。如需使用版本 {to}，请改选“{action}”。`,r)})}function ss(e,n){let r=Ks(e)&&(!n||!!e.current_version),s=e.tasks?.filter(({state:c})=>c==="succeeded")??[],a=c=>({update:n,from_tasks:[B(c,"from")].filter(Boolean),mark_done:c.has("done")?c.getAll("done"):void 0,mark_unstarted:c.has("done")&&c.has("unstarted")||void 0}),i=c=>Fp(e,a(c)),l=c=>D("POST",Ee(e.id,"/retry"),a(c));return{verb:n?o(`Retry with the current version
用当前版本重试`):o(`Retry
重试`),icon:"retry",body:t(h,{children:[n?Fl(e):t(Zs,{}),!n&&t(jl,{run:e}),s.length>0&&t(ne,{name:"from",label:o(`Also repeat a successful task and all tasks after it
同时重新运行一个已成功的任务及其下游任务`),options:[["",o(`(none)
（无）`)],...s.map(({name:c})=>[c,c])]}),t(jp,{run:e}),t(Yt,{dryRun:i})]}),targets:r?[{...Un(e,""),perform:l}]:[]}}var El=e=>({verb:o(`Continue with the current version
用当前版本继续`),icon:"retry",body:Fl(e),targets:Nt(e)&&e.current_version?[Un(e,"/update")]:[]});function Ol(e){let n=e.tasks?.filter(a=>a.failed>0&&!a.marked_done)??[],r=async a=>{let i=B(a,"task"),l=n.find(({name:m})=>m===i)?.items,c=rt(a,"shards").map(m=>{let p=/^\d+$/.test(m)?Number(m):l?.find(({name:d})=>d===m)?.shard;if(p===void 0)throw new le(o(`Task {task} has no shard named {shard}.
任务 {task} 没有名为 {shard} 的分片。`,{task:i,shard:m}));return p});await D("POST",Ee(e.id,`/tasks/${encodeURIComponent(i)}/retry`),{shards:c})},s=n.some(a=>a.shards>1);return{verb:o(`Retry one task
重试单个任务`),icon:"retry",body:t(h,{children:[t("p",{children:o(`The failed shards of the task run again, followed by the tasks that depend on it.
该任务失败的分片将重新运行，随后运行其下游任务。`)}),t(jl,{run:e}),t(ne,{name:"task",label:o(`Task
任务`),options:n.map(({name:a})=>[a,a])}),s&&t(V,{name:"shards",label:o(`Shards
分片`),hint:o(`Numbers or names, separated by commas. Leave empty for all failed shards.
编号或名称，用逗号分隔。留空表示所有失败的分片。`)})]}),targets:n.length>0&&(e.tasks_total>1||s)?[{...Un(e,""),perform:r}]:[]}}var as=5;function Dl(e,n,r){let s=Ee(e.id,`/tasks/${encodeURIComponent(n.task)}/${r?"approve":"reject"}`);return{verb:r?o(`Approve
批准`):o(`Reject
拒绝`),icon:r?"check":"cross",dangerous:!r,body:t(h,{children:[n.wait?.message&&t("p",{children:n.wait.message}),t(V,{label:o(`Comment
备注`),name:"comment",maxLength:300})]}),targets:[{name:n.task,requires:{to:"operate",namespace:e.namespace},perform:a=>D("POST",s,{comment:B(a,"comment"),attempt:n.attempt.number})}]}}var is=e=>e.items?.find(n=>n.wait);function Il({run:e}){let n=s=>s.wait?.kind==="approval",r=(e.tasks??[]).flatMap(s=>is(s)??[]).sort((s,a)=>Number(n(a))-Number(n(s)));return r.length===0?null:t(v,{tone:"info",children:[r.slice(0,as).map(s=>t("p",{class:"spaced wait",children:[t("strong",{children:s.task}),t(E,{cause:s.waiting_cause&&{...s.waiting_cause,task:void 0},text:s.waiting,job:k(e)}),ue.value==="zh"&&s.wait?.message&&t("q",{children:s.wait.message}),s.wait?.run_id&&t(Y,{id:s.wait.run_id}),n(s)&&t(h,{children:[t(I,{primary:!0,action:Dl(e,s,!0)}),t(I,{action:Dl(e,s,!1)})]})]},s.task)),r.length>as&&o(`and {n} more
另有 {n} 项`,{n:r.length-as})]})}var ls=20;function Ep({run:e}){let n=Object.entries(e.task_last_success??{});return t("span",{class:"spaced",children:[n.slice(0,ls).map(([r,s])=>t("span",{class:"tag",children:[r,": ",s?t(_,{at:s,job:k(e)}):o(`none yet
暂无`)]},r)),n.length>ls&&o(`and {n} more
另有 {n} 项`,{n:n.length-ls})]})}function Op({run:e}){let n=k(e),r=e.for??e.scheduled_at??(al(e)&&e.not_before);return t(re,{rows:[[o(`Run
运行`),t("span",{class:"mono",children:e.id})],[o(`Version
版本`),t("a",{href:je(n,"source",{version:e.version}),children:e.version})],[o(`Trigger
触发方式`),L(e.trigger)],[o(`Started by
发起者`),e.started_by],[o(`Approved by
批准者`),e.approved_by?.join(", ")],[e.caller?o(`Called by
调用方`):o(`Upstream run
上游运行`),e.upstream_run_id&&t(Y,{id:e.upstream_run_id})],[o(`Due
计划时间`),r&&t(_,{at:r,job:n})],[o(`Time (run.time)
时间（run.time）`),e.run_time&&t(_,{at:e.run_time,job:n})],[o(`Previous success (run.last_success)
上次成功（run.last_success）`),e.last_success&&t(_,{at:e.last_success,job:n})],[o(`Previous success of each task (run.task_last_success)
各任务的上次成功（run.task_last_success）`),e.task_last_success&&t(Ep,{run:e})],[o(`Started
开始时间`),t(_,{at:e.started_at,job:n})],[o(`Duration
耗时`),t(Mn,{from:e.started_at,to:e.ended_at})],[o(`Tasks finished
已结束任务`),e.tasks_total>1&&`${A(e.tasks_done)} / ${A(e.tasks_total)}`],[o(`Workspace
工作区`),e.workspace_node&&t(ft,{names:[e.workspace_node]})],[o(`Parameters
参数`),e.params&&t(Xe,{of:e.params})],[o(`Archived
已归档`),e.archived&&o(`The run can be read, but not retried.
此运行可以查看，但无法重试。`)]]})}function Dp({run:e}){let n=Ee(e.id,"/why",{lang:ue.value}),r=x(n,{on:["run"],run:e.id,every:Nt(e)?2e3:void 0}).data;if(!r?.cause||Nt(e)&&e.tasks?.some(i=>i.name===r.cause?.task&&is(i)))return null;let s=e.state==="succeeded"&&r.cause.kind!=="slow",a=ue.value==="zh"&&!r.untranslated?.some(({cause:i})=>i.text===r.cause?.text);return t(v,{tone:Je(e.state).tone==="good"||e.delayed_until?"info":"warn",children:t("details",{children:[t("summary",{children:t(E,{cause:a?void 0:r.cause,text:r.cause.text,job:k(e),frame:s?Bs:void 0})}),t(en,{why:r,job:k(e)})]})})}function Ip({run:e}){let n=e.tasks?.filter(r=>r.marked_done)??[];return n.length===0?null:t(v,{tone:"info",children:n.map(({name:r,marked_done:s})=>t("p",{class:"spaced",children:[t("strong",{children:r}),t("span",{children:s?.by?o(`Marked as done by {name}
由 {name} 标记为完成`,{name:$e(s.by)}):o(`Marked as done
标记为完成`)}),t(_,{at:s?.at,job:k(e)})]},r))})}function Jp({run:e}){let n=mt(()=>gl(e),[e]),r=Sl(n),s=y("view")==="graph"?"graph":"attempts",a=[["attempts",o(`Attempts
尝试`)],["graph",o(`Graph
依赖图`)]],i=e.tasks_total>1&&t(Fe,{label:o(`Tasks
任务`),value:s,options:a,onChange:l=>G(j({view:l}))});return t(h,{children:[t(Op,{run:e}),e.late_result&&t(v,{tone:e.late_result.counted?"info":"warn",children:o(`Late result: {text}
迟到的结果：{text}`,{text:e.late_result.text})}),t(Ip,{run:e}),t(Dp,{run:e}),t(Il,{run:e}),t(P,{title:o(`Tasks
任务`),actions:i,class:"attempts",children:s==="graph"?t(Ro,{tasks:e.tasks?.map(Mr)??[],shape:`${e.id} ${e.version}`,linkOf:({name:l})=>j({task:l,shard:null,attempt:null})}):t(Ll,{run:e,tries:n,shown:r})}),t(Pl,{run:e,shown:r})]})}function Mp({id:e}){let n=x(Ee(e,"",{no_output:!0}),s=>({on:["run"],run:s?.id,every:s&&Nt(s)&&!s.delayed_until?700:void 0})),r=n.data;return t($,{title:r?o(`Run of {job}
{job} 的运行`,{job:K(k(r))}):o(`Run {id}
运行 {id}`,{id:e}),heading:r&&t(h,{children:[t(Be,{id:k(r)})," ",t("span",{class:"muted",children:"/"})," ",o(`Run
运行`)]}),fill:!0,zone:q(r&&k(r)),aside:r&&t(Ur,{run:r}),actions:r&&!r.archived&&t(h,{children:[t(I,{primary:!0,action:ss(r,!1),shortcut:"r"}),t(I,{action:ss(r,!0)}),t(I,{action:Ol(r)}),t(I,{action:El(r)}),t(I,{action:Qn([r])})]}),children:[t(M,{of:n,children:s=>t(Jp,{run:s},ue.value)}),n.error?.status===404&&t("p",{children:[o(`A skipped time has no run, and an old run may no longer be kept. The ledger may still show the outcome.
跳过的时间没有运行，较早的运行也可能已不再保留。台账中可能仍有其结果。`)," ",t("a",{href:"/ui/ledger",children:o(`Ledger
台账`)})]})]})}var Jl=({job:e},n)=>je(k(e),"trends",{range:y("range"),task:n}),Bp=()=>[{title:o(`Task
任务`),share:18,cell:e=>t("a",{href:Jl(e,e.task),title:e.task,children:e.task})},{title:o(`Difference
变化`),width:230,sorted:"descending",cell:({change:e})=>t(fn,{of:e})},{title:o(`Job
作业`),cell:e=>t("a",{class:"name trend-job",href:Jl(e),title:k(e.job),children:t(Ne,{id:k(e.job)})})},{title:o(`At first
最初耗时`),width:100,show:"minor",cell:({change:e})=>t(lt,{of:e.before})},{title:o(`Usually
通常耗时`),width:100,show:"minor",cell:({change:e})=>t(lt,{of:e.usual})}];function zp({report:e}){let{tasks:n,total:r,skipped_jobs:s}=e,a=[s&&o(`{n} job was not examined in time. Filter to include it.|{n} jobs were not examined in time. Filter to include them.
有 {n} 个作业未能在时限内检查。请缩小筛选范围。`,{n:s}),e.more_tasks&&o(`A job has so many tasks that some were not examined.
某个作业的任务过多，部分任务未检查。`),r>n.length&&o(`These are the largest {n} of {total} slowdowns. Filter to see the others.
共有 {total} 个任务变慢，这里是变慢最多的 {n} 个。筛选后可查看其余任务。`,{n:n.length,total:r})].filter(Boolean);return a.length>0?t(v,{tone:"warn",children:a.join(" ")}):null}function qp(){let e=C("/v1/slowdowns",{...Le(),...No(q())}),n=x(e,{every:5*Fn}),r=n.data;return t($,{title:o(`Trends
趋势`),aside:t("span",{class:"muted",children:o(`Tasks that have become slower
变慢的任务`)}),fill:!0,children:[t(ae,{children:[t(Ye,{}),t($o,{})]}),t(ce,{of:n}),t(me,{of:r}),r&&t(zp,{report:r}),(r??!n.error)&&t(J,{main:!0,label:o(`Tasks that have become slower
变慢的任务`),columns:Bp(),rows:r?.tasks,outdated:n.of!==e,keyOf:({job:s,task:a})=>`${k(s)} ${a}`,empty:o(`No task of {n} job has become slower.|No task of {n} jobs has become slower.
{n} 个作业中没有任务变慢。`,{n:r?.jobs??0})}),t(Ao,{})]})}var cs=["waiting","running"];function Wp(){let e=cs.filter(n=>n===y("state"));return t($,{title:o(`Current tasks
当前任务`),fill:!0,children:[t(ae,{children:[t(Ye,{}),t(Me,{name:"state",label:o(`State
状态`),all:o(`Any state
所有状态`),words:cs})]}),t(ia,{main:!0,answer:ra({...Le(),limit:sa}),states:e.length>0?e:cs})]})}export{Oc as Apply,Bc as Audit,Gc as Autoscale,om as Calendar,nm as Calendars,Xc as Cron,um as Events,wm as Executors,Tm as Failures,Km as Form,Id as Job,Kd as Ledger,dp as Node,ap as Nodes,im as Pool,am as Pools,fc as Receivers,Mp as Run,Yd as Runs,Hl as Secrets,wc as Silences,qp as Slowdowns,Wp as Tasks,oc as Tokens};
